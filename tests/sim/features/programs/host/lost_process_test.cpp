// Runs without a time limit in which a node goes down for good.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/sim/features/programs/host/program_run.h"

namespace loom::test {
namespace {

RunPtr runWithLostNode(const std::string& programs, const std::string& node) {
    return played(scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=5,latency=1ms]", "programs": [)" + programs +
                             R"(], "failures": {"crashes": [{"node": ")" + node + R"(", "at": 0.0001}]}})"));
}

TEST(LostProcess, GossipEndsWhenTheLivingKnow) {
    const RunPtr run = runWithLostNode(R"({"name": "news", "run": "gossip"})", "n3");
    EXPECT_TRUE(run->complete()) << run->failure;
    EXPECT_LT(run->trace->size(), 1000u);
    EXPECT_EQ(violationsOf(*run), "");
}

TEST(LostProcess, ARunFailsAtOnceWithoutAProcessThatHadWorkLeft) {
    const RunPtr run = runWithLostNode(R"({"name": "busy", "run": "load[times=3]"}, {"name": "log", "run": "raft"})", "n3");
    EXPECT_FALSE(run->complete());
    EXPECT_THAT(run->failure, testing::HasSubstr("the process 'busy"));
    EXPECT_LT(run->trace->size(), 10'000u);
}

}  // namespace
}  // namespace loom::test
