// Failures in words on the command line.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

// One task of 10 s on one node.
class FailCli : public ::testing::Test {
protected:
    FailCli() {
        folder_.write("one.json", R"({"clusterloom": 1, "scheduler": "fifo", "platform": "star[nodes=1,speed=1Gf]",
                                      "workload": {"tasks": [{"id": "a", "work": 1e10}]}})");
    }
    [[nodiscard]] CommandResult call(const std::string& arguments) const { return clusterloom(arguments, folder_.path()); }
    ScratchFolder folder_;
};

TEST_F(FailCli, WordsAreTheSameAsTheirKeys) {
    const CommandResult words = call("run one.json --json --fail 'n0 dies at 4 s for 3 s' --fail 'n0 在 9 秒时暂停 2 秒'");
    const CommandResult keys = call(R"(run one.json --json --set 'failures={"crashes": [{"node": "n0", "at": 4, "repair": 3}],
                                                                         "pauses": [{"node": "n0", "at": 9, "duration": 2}]}')");
    ASSERT_EQ(words.status, 0) << words.errors;
    EXPECT_EQ(nlohmann::json::parse(words.output).at("fingerprint"), nlohmann::json::parse(keys.output).at("fingerprint"));
    EXPECT_EQ(nlohmann::json::parse(words.output).at("makespan"), 19);
}

TEST_F(FailCli, RunAndPlanSayWhatTheyUnderstood) {
    for (const auto& [command, answer] :
         {std::pair<std::string, std::string>("run one.json", "The run takes 17 s on 1 core.\n\n"),
          {"plan one.json --deadline 1min --verbose --no-assumptions", "\n\n"}})
        EXPECT_THAT(
            call(command + " --fail 'n0 dies at 4 s for 3 s' --fail 'n0 pauses every second day for 1 min' "
                           "--fail 'n0 is cut off tomorrow at 9:00' --fail 'retry twice'")
                .output,
            testing::HasSubstr(answer + "The failures, as they were understood:\n"
                                        "  node n0 fails at 4 s for 3 s\n"
                                        "  node n0 stands still every 2 d (mean, exponential) for 1 min (mean, exponential)\n"
                                        "  the network splits into n0 | the others at Tue 09:00 permanently\n"
                                        "  a task has at most 3 attempts\n\n"))
            << command;
}

TEST_F(FailCli, SharesAndZonesFollowTheSizeOfTheCluster) {
    const std::string zones = R"(failures chain --set 'platform={"links": {"star": {"bandwidth": "1Gbps"}}, "nodes": [
        {"id": "a1", "group": "zone-a"}, {"id": "a2", "group": "zone-a"}, {"id": "b1", "group": "zone-b"}, {"id": "b2", "group": "zone-b"}]}')";
    const auto outputOf = [&](const std::string& words) {
        return call(zones + " --set cluster.nodes=12 --until 10s --fail '" + words + "'").output;
    };
    EXPECT_THAT(outputOf("a zone fails at 5 s"), testing::HasSubstr("region zone-a fails permanently, with 6 nodes"));
    EXPECT_THAT(outputOf("half of the nodes fail at 5 s"), testing::ContainsRegex("failures of nodes +6\n"));
    EXPECT_THAT(outputOf("all nodes fail at 5 s"), testing::ContainsRegex("failures of nodes +12\n"));
}

TEST_F(FailCli, RivalsWithOtherFailuresAreNamedFirst) {
    const auto firstLineOf = [&](const std::string& systems) {
        const std::string output = call("compare word-count --systems '" + systems + "'").output;
        return output.substr(0, output.find('\n'));
    };
    EXPECT_THAT(firstLineOf("spark[killExecutor=n1,killAt=5s],mapreduce"), testing::HasSubstr("same failures"));
    EXPECT_THAT(firstLineOf("spark,mapreduce"),
                testing::AllOf(testing::HasSubstr("spark"), testing::Not(testing::HasSubstr("failures"))));
}

TEST_F(FailCli, ASweepVariesWhatWasSaid) {
    const CommandResult sweep =
        call("sweep one.json --csv --fail 'n0 dies at 4 s for 3 s' --vary failures.crashes.0.repair=30,50");
    EXPECT_THAT(sweep.output, testing::AllOf(testing::HasSubstr(",44"), testing::HasSubstr(",64"))) << sweep.errors;
}

TEST_F(FailCli, AFailureAfterTheEndOfTheRunIsPointedOut) {
    EXPECT_THAT(call("failures one.json --fail 'n0 dies at 01:00'").output, testing::HasSubstr("later, after 1 h"));
}

TEST_F(FailCli, EveryCommandNamesWhatItCannotRead) {
    for (const std::string command : {"run", "compare", "validate", "info", "tournament"}) {
        const CommandResult result = call(command + " one.json --fail 'n7 dies at 4 s'");
        EXPECT_NE(result.status, 0) << command;
        EXPECT_THAT(result.output + result.errors, testing::HasSubstr("--fail: 'n7 dies at 4 s': 'n7' is neither a name"))
            << command;
    }
}

}  // namespace
}  // namespace loom::test
