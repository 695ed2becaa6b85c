// What simulated clients of Raft saw, as the checker judges it from messages alone, and what its servers came to.
#include <gtest/gtest.h>

#include "core/features/programs/protocols/raft/words.h"
#include "tests/sim/features/programs/host/program_run.h"

namespace loom::test {
namespace {

std::string manyClients(const std::string& more = "", const std::string& servers = "") {
    return R"({"clusterloom": 1, "seed": 5, "platform": "star[nodes=6,latency=1ms]", "until": 100, "programs": [
        {"name": "log", "run": "raft[sync=2ms)" +
           servers + R"(]", "on": ["n0", "n1", "n2"], "inputs": [{"at": 3, "to": "log.n1", "word": "x=9999999"}]},
        {"name": "client", "run": "raft-client[to=log,count=500,reads=0.5)" +
           more + R"(]", "on": ["n3", "n4", "n5"]}]})";
}

// The same run, but the answer to one read says another value.
std::string violationsAfterChange(const Run& run, std::size_t read, std::uint64_t value) {
    Run changed = run;
    changed.messages = std::make_shared<MessageLog>();
    for (std::size_t i = 0; i < run.messages->size(); ++i) {
        std::vector<std::uint64_t> words((*run.messages)[i].begin(), (*run.messages)[i].end());
        const bool answersRead = words.size() == 6 && words[0] <= 0xFFFFFFFF && words[3] == raft::done &&
                                 raft::kindOf(static_cast<std::uint32_t>(words[0])) == raft::CommandKind::read;
        if (answersRead && read-- == 0) words[4] = value;
        changed.messages->append(words);
    }
    return violationsOf(changed);
}

TEST(RaftClients, SeeOneRegisterAfterTheOther) {
    const RunPtr run = played(scenarioOf(manyClients()));
    EXPECT_EQ(violationsOf(*run), "");
    EXPECT_EQ(run->outcome, Outcome::finished);
    const std::string wrong = violationsAfterChange(*run, 200, 999'999);
    EXPECT_TRUE(wrong.starts_with("linearizability: at ")) << wrong;
    EXPECT_NE(wrong.find("=999999, which fits no order"), std::string::npos) << wrong;
    EXPECT_NE(violationsAfterChange(*run, 200, 0), "");  // what stood there first, long overwritten
}

TEST(RaftClients, AreJudgedWithHundredsOfCommandsUnderWay) {
    EXPECT_EQ(violationsOf(*played(scenarioOf(manyClients(",window=100,registers=1")))), "");
}

TEST(RaftClients, MayAskForOldValues) { EXPECT_EQ(violationsOf(*played(scenarioOf(manyClients("", ",reads=local")))), ""); }

TEST(RaftClients, WriteAfterHundredsOfRestarts) {
    std::string crashes;
    for (int second = 2; second < 302; ++second)
        crashes +=
            std::string(crashes.empty() ? "" : ",") + R"({"node": "n1", "repair": 0.5, "at": )" + std::to_string(second) + "}";
    const RunPtr run = played(scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=2]", "until": 303, "programs": [
        {"name": "log", "run": "raft", "on": ["n0"]},
        {"name": "client", "run": "raft-client[to=log,every=10s]", "on": ["n1"]}], "failures": {"crashes": [)" +
                                         crashes + "]}}"));
    EXPECT_EQ(violationsOf(*run), "");
    EXPECT_EQ(figureOf(*run, "commands committed"), 301);
}

}  // namespace
}  // namespace loom::test
