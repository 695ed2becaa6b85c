#include "core/results/causes/change_reason.h"

#include <algorithm>
#include <cmath>

#include <gtest/gtest.h>

#include "core/results/trace/metrics/metrics.h"
#include "sim/session/session.h"
#include "tests/support/random_scenario.h"
#include "tests/support/system_run.h"

namespace loom {
namespace {

std::string reasonBetween(const Run& run, const Run& baseline) {
    const std::string opening = "The main reason is that ";
    const std::string said = changeReasonOf(run, baseline, "makespan").sentence.english();
    return said.starts_with(opening) ? said.substr(opening.size()) : said;
}

// By default, twelve tasks of 1 s and nothing else that takes time.
struct ReasonCase {
    std::string star = "nodes=4", more{}, workload = "'fork-join[width=12,join-work=0,bytes=0]'";
};

std::string reasonOfCases(const ReasonCase& now, const ReasonCase& before = {}) {
    const auto run = [](const ReasonCase& each) {
        std::string text = "{'clusterloom': 1, " + each.more + "'platform': 'star[latency=0," + each.star +
                           "]', 'workload': " + each.workload + "}";
        std::ranges::replace(text, '\'', '"');
        return test::checkedRun(text);
    };
    const RunPtr a = run(now), b = run(before);
    return a && b ? reasonBetween(*a, *b) : "no run";
}

TEST(ChangeReason, CountsRounds) {
    EXPECT_EQ(reasonOfCases({"nodes=3"}), "the 12 “branch” tasks take 4 rounds instead of 3.");
    EXPECT_EQ(reasonOfCases({"nodes=5"}), "the 12 “branch” tasks still take 3 rounds.");
    EXPECT_EQ(reasonOfCases({"nodes=12"}), "the 12 “branch” tasks take 1 round instead of 3.");
}

TEST(ChangeReason, AnOutageCountsByItsLengthAndNotByALittleLostWork) {
    const std::string crash = "'scheduler': 'fifo', 'failures': {'crashes': [{'node': 'n1', 'at': 0.01";
    const std::string job = "'fork-join[width=20,join-work=0,bytes=0]'";
    const ReasonCase whole{"nodes=4", "'scheduler': 'fifo',", job}, down{"nodes=4", crash + "}]},", job};
    EXPECT_EQ(reasonOfCases(down, whole), "n1 is down for 6.99 s, so its work waits or moves to other nodes.");
    EXPECT_EQ(reasonOfCases({"nodes=4", crash + ", 'repair': 4.1}]},", job}, down),
              "In the baseline, n1 is down for 6.99 s, so its work waits or moves to other nodes.");
}

TEST(ChangeReason, AChainHasNoRounds) {
    const std::string chain = "'chain[tasks=4]'";
    EXPECT_EQ(reasonOfCases({"nodes=5", "", chain}, {"nodes=4", "", chain}),
              "no task on the critical path waits for a core in either run.");
}

TEST(ChangeReason, TellsSlowerTasksFromASlowNode) {
    EXPECT_EQ(reasonOfCases({"nodes=4,speed=0.5Gf"}), "every task takes 2 times as long.");
    EXPECT_EQ(reasonOfCases({.more = "'scheduler': 'fifo', 'failures': {'slowdowns': [{'node': 'n2', 'at': 0, 'factor': 10}]},"}),
              "branch_2 loses 9 s, because n2 is slowed down.");
}

TEST(ChangeReason, NamesTransfers) {
    const std::string pair = "'fork-join[width=2,bytes=1MB]'", fifo = "'scheduler': 'fifo',";
    EXPECT_EQ(reasonOfCases({"nodes=2,bandwidth=1MBps", fifo, pair}, {"nodes=2,bandwidth=2MBps", fifo, pair}),
              "branch_1 and 1 other wait 2 s in all for data over 8 Mbps links.");
}

TEST(ChangeReason, RepeatedWorkCountsOnlyOnThePath) {
    const std::string tasks = "{'tasks': [{'id': 'long', 'work': 10e9}, {'id': 'short', 'work': 2e9}]}";
    const auto crash = [&](const std::string& node) {
        return reasonOfCases({"nodes=4", "'failures': {'crashes': [{'node': '" + node + "', 'at': 1}]},", tasks},
                             {.workload = tasks});
    };
    EXPECT_EQ(crash("n0"), "long runs again, because n0 fails at 1 s.");
    EXPECT_EQ(crash("n1"), "the work that is done again is not on the critical path.");
    EXPECT_EQ(crash("n3"), "the tasks on the critical path run at the same times as before.");
}

TEST(ChangeReason, ALongTaskThatStartsLateHasWaitedForACore) {
    const std::string tasks = "{'tasks': [{'id': 'a', 'work': 1e9}, {'id': 'b', 'work': 1e9}, {'id': 'c', 'work': 4e9}]}";
    EXPECT_EQ(reasonOfCases({"nodes=2", "'scheduler': 'fifo',", tasks}, {"nodes=2", "'scheduler': 'heft',", tasks}),
              "c starts at 1 s instead of 0 s, behind other tasks, and runs alone.");
}

TEST(ChangeReason, NamesANodeThatIsCutOff) {
    const std::string job = "'fork-join[width=12,bytes=1MB]'", fifo = "'scheduler': 'fifo',";
    EXPECT_EQ(reasonOfCases({"nodes=4", fifo + "'failures': {'cuts': [{'link': 'n2', 'at': 0}], 'stallTimeout': 5},", job},
                            {"nodes=4", fifo, job}),
              "n2 is cut off, and counts as lost only at 5.1 s.");
}

// The cause lies in the run that takes longer, and the sentence is short.
TEST(ChangeReason, PointsTheRightWayInRandomScenarios) {
    int compared = 0;
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        ScenarioFile file = seed % 4 < 2 ? test::randomScenario(seed) : test::plainerScenario(seed);
        RunControl control;
        const Result<RunPtr> before = simulate(resolveScenario(file).value(), control);
        if (seed % 2 == 0)
            file.scheduler = Spec{"fifo", {}};
        else
            file.failures = {};
        const Result<ScenarioPtr> changed = resolveScenario(file);
        const Result<RunPtr> now = changed ? simulate(*changed, control) : Result<RunPtr>(changed.error());
        if (!before || !now || !(*before)->complete() || !(*now)->complete()) continue;
        const Metrics a = computeMetrics(**now), b = computeMetrics(**before);
        if (a.committed == 0 || b.committed == 0 || std::abs(a.makespan - b.makespan) <= 0.02 * b.makespan) continue;
        const ChangeReason reason = changeReasonOf(**now, **before, "makespan");
        const std::string said = reason.sentence.english(), between = " instead of ";
        ASSERT_FALSE(said.empty()) << seed;
        EXPECT_LT(std::ranges::count(said, ' '), 20) << seed << ": " << said;
        if (said.find("every task") != std::string::npos) continue;
        ++compared;
        if (reason.cause.kind != GapCause::Kind::none || said.starts_with("In the baseline")) {
            EXPECT_EQ(said.starts_with("In the baseline"), a.makespan < b.makespan) << seed << ": " << said;
            continue;
        }
        const std::size_t at = said.find(between);
        ASSERT_NE(at, std::string::npos) << seed << ": " << said;
        const double first = std::stod(said.substr(said.rfind(' ', said.find_last_of("0123456789", at))));
        EXPECT_EQ(first > std::stod(said.substr(at + between.size())), a.makespan > b.makespan) << seed << ": " << said;
    }
    EXPECT_GT(compared, 40);
}

}  // namespace
}  // namespace loom
