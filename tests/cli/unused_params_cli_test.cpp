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
    expectWarningWithout("labelling[items=5,models=1] --system crowd[", "modelPoints=1", "redundancy=points");
}

TEST(UnusedParamsCli, Protocols) {
    expectWarningWithout("gossip[nodes=4,", "k=3", "stop=coin");
    expectWarningWithout("gossip[nodes=4,", "rounds=3", "mode=average");
}

}  // namespace
}  // namespace loom::test
