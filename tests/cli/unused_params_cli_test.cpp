// A parameter that needs another setting gives a warning without it, and none with it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

// `words` ends inside the brackets that take the parameter.
void expectWarningWithout(const std::string& words, const std::string& parameter, const std::string& needed) {
    const std::string command = "run " + words + parameter;
    SCOPED_TRACE(command);
    const CommandResult alone = clusterloom(command + "]"), together = clusterloom(command + "," + needed + "]");
    EXPECT_EQ(alone.status, 0);
    EXPECT_THAT(alone.errors, testing::ContainsRegex(parameter.substr(0, parameter.find('=')) + ". has no effect"));
    EXPECT_EQ(together.status, 0);
    EXPECT_THAT(together.errors, testing::Not(testing::HasSubstr("no effect")));
}

TEST(UnusedParamsCli, Workloads) {
    expectWarningWithout("bfs[vertices=20,", "children=3", "graph=tree");
    expectWarningWithout("word-count[", "skew=1", "reduces=2");
    expectWarningWithout("grep[", "hot=0.9", "reduces=2");
    expectWarningWithout("arrivals[tasks=5,", "spread=1", "gaps=pareto");
    expectWarningWithout("requests[count=1,", "spread=1", "sizes=lognormal");
    expectWarningWithout("jobs[tasks=5,", "burst-gap=1s", "burst=2");
    expectWarningWithout("jobs[tasks=5,", "peak=03:00", "daily=0.5");
    expectWarningWithout("jobs[tasks=5,", "factor=2", "estimates=scaled");
    expectWarningWithout("jobs[tasks=5,width=2,max-width=4,", "width-spread=2", "widths=weibull");
}

TEST(UnusedParamsCli, Systems) {
    expectWarningWithout("sort --system spark[", "quantile=0.5", "speculation=true");
    expectWarningWithout("sort --system spark[version=2.4,", "skewFactor=2", "adaptive=true");
    expectWarningWithout("sort --system spark[", "killAt=1s", "killExecutor=n1");
    expectWarningWithout("training[steps=2] --system parameter-server[", "slack=1", "consistency=stale");
    expectWarningWithout("training[model=digits,steps=2] --system parameter-server[", "damping=workers", "consistency=async");
    expectWarningWithout("training[steps=2] --system ddp[", "slowFactor=2", "slowWorkers=1");
    expectWarningWithout("training[steps=2] --system ddp[", "stragglerFactor=3", "stragglerChance=0.1");
    expectWarningWithout("training[steps=2] --system megatron[", "stragglerFactor=3", "stragglerChance=0.1");
    expectWarningWithout("ping-pong --system mpi[", "noiseModel=uniform", "noise=0.1");
    expectWarningWithout("bfs[vertices=20] --system pregel[", "mtbf=1h", "checkpointRule=young");
    expectWarningWithout("labelling[items=5,models=1] --system crowd[", "modelPoints=1", "redundancy=points");
}

TEST(UnusedParamsCli, AComparisonWarnsOnlyOfWhatNoSchedulerUses) {
    const std::string command = "compare jobs[tasks=5] --set usable=0.9 --schedulers heft,";
    EXPECT_THAT(clusterloom(command + "fifo").errors, testing::HasSubstr("'usable' has no effect"));
    EXPECT_EQ(clusterloom(command + "fcfs").errors, "");
}

TEST(UnusedParamsCli, OnlySwimActsOnSuspicion) {
    const auto errorsWith = [](const std::string& detector) {
        return clusterloom("run chain --scheduler fifo --set detection=" + detector + " --set detection.actOn=suspect").errors;
    };
    EXPECT_THAT(errorsWith("phi"), testing::HasSubstr("actOn' has no effect"));
    EXPECT_EQ(errorsWith("swim"), "");
}

TEST(UnusedParamsCli, ASweepWarnsOnlyOfWhatNoPointUses) {
    const std::string command = "sweep grep[skew=1] --vary ";
    EXPECT_THAT(clusterloom(command + "platform.nodes=2,3").errors, testing::HasSubstr("`skew` has no effect"));
    EXPECT_EQ(clusterloom(command + "workload.reduces=1,2").errors, "");
}

TEST(UnusedParamsCli, ListedSpeedsReplaceTheSpeed) {
    const std::string command = "run chain --platform star[speeds=3Gf";
    EXPECT_THAT(clusterloom(command + ",speed=2Gf]").errors, testing::HasSubstr("`speed` has no effect"));
    EXPECT_EQ(clusterloom(command + "] --set cluster.speed=6Gf").errors, "");
}

TEST(UnusedParamsCli, Protocols) {
    expectWarningWithout("gossip[nodes=4,", "k=3", "stop=coin");
    expectWarningWithout("gossip[nodes=4,", "rounds=3", "mode=average");
}

}  // namespace
}  // namespace loom::test
