// Commands whose answer is easily wrong without anybody noticing.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

TEST(SmallAnswersCli, EverySeedOfASweepCountsTheWorkThatCheckpointsKept) {
    const ScratchFolder folder;
    folder.write("long.json", R"({"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=1]",
        "workload": "chain[tasks=1,work=720Tflop]", "failures": {"random": [{"nodes": "*", "mttf": "10 h", "mttr": "1 min"}]},
        "savePoints": {"every": "1 h", "cost": "2 min", "restart": "5 min"}})");
    const auto rows = [&](const std::string& options) {
        return nlohmann::json::parse(clusterloom("sweep long.json --json " + options, folder.path()).output).at("rows");
    };
    double sum = 0;
    for (const nlohmann::json& row : rows("--vary seed=1,2,3")) sum += row.at("utilisation").get<double>();
    EXPECT_NEAR(rows("--repeat 3").at(0).at("utilisation").get<double>(), sum / 3, 1e-9);
}

TEST(SmallAnswersCli, LawsOfAProgramAreThoseOfItsProtocol) {
    const ScratchFolder folder;
    folder.write("news.json",
                 R"({"clusterloom": 1, "platform": "star[nodes=64]", "programs": [{"name": "news", "run": "gossip"}]})");
    EXPECT_THAT(clusterloom("laws news.json", folder.path()).output,
                testing::AllOf(testing::HasSubstr("rounds"), testing::Not(testing::HasSubstr("Amdahl"))));
}

TEST(SmallAnswersCli, ARunInWhichNothingFinishesHasNoMakespan) {
    EXPECT_THAT(clusterloom("run chain --platform 'star[nodes=1]' --fail 'n0 crashes at 1 ms'").output,
                testing::HasSubstr("none: no task has finished"));
}

TEST(SmallAnswersCli, DefaultsDoNotRefuseWhatTheUserAskedFor) {
    EXPECT_EQ(clusterloom("run 'layered[width=3,tasks=9]'").status, 0);
}

}  // namespace
}  // namespace loom::test
