#include "core/results/trace/explain/change_reason.h"

#include <algorithm>
#include <cmath>

#include <gtest/gtest.h>

#include "core/base/units.h"
#include "core/results/trace/metrics/metrics.h"
#include "sim/session/session.h"
#include "tests/support/random_scenario.h"
#include "tests/support/system_run.h"

namespace loom {
namespace {

std::string reasonBetween(const Run& run, const Run& baseline) {
    const std::string opening = "The main reason is that ";
    const std::string said =
        changeReasonOf(run, baseline, [](double seconds, double) { return formatNumber(seconds, 3) + " s"; }).sentence.english();
    return said.empty() ? said : said.substr(opening.size());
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

TEST(ChangeReason, AnOutageCountsByItsRoundsAndNotByALittleLostWork) {
    const std::string crash = "'scheduler': 'fifo', 'failures': {'crashes': [{'node': 'n1', 'at': 0.01";
    const std::string job = "'fork-join[width=20,join-work=0,bytes=0]'";
    const ReasonCase whole{"nodes=4", "'scheduler': 'fifo',", job}, down{"nodes=4", crash + "}]},", job};
    EXPECT_EQ(reasonOfCases(down, whole), "the 20 “branch” tasks take 7 rounds instead of 5.");
    EXPECT_EQ(reasonOfCases({"nodes=4", crash + ", 'repair': 4.1}]},", job}, down),
              "the 20 “branch” tasks take 6 rounds instead of 7.");
}

TEST(ChangeReason, AChainHasNoRounds) {
    const std::string chain = "'chain[tasks=4]'";
    EXPECT_EQ(reasonOfCases({"nodes=5", "", chain}, {"nodes=4", "", chain}),
              "no task on the critical path waits for a core in either run.");
}

TEST(ChangeReason, TellsSlowerTasksFromASlowNode) {
    EXPECT_EQ(reasonOfCases({"nodes=4,speed=0.5Gf"}), "every task takes 2 times as long.");
    EXPECT_EQ(
        reasonOfCases({.more = "'scheduler': 'fifo', 'failures': {'slowdowns': [{'node': 'n2', 'at': 0, 'factor': 10}]},"}),
        "on the critical path, branch_2 on n2 takes 10 s instead of 1 s, although waiting for a core takes 0 s instead of 2 s.");
}

TEST(ChangeReason, NamesTransfers) {
    const std::string pair = "'fork-join[width=2,bytes=1MB]'", fifo = "'scheduler': 'fifo',";
    EXPECT_EQ(reasonOfCases({"nodes=2,bandwidth=1MBps", fifo, pair}, {"nodes=2,bandwidth=2MBps", fifo, pair}),
              "on the critical path, waiting for data takes 2 s instead of 1 s (1 s before branch_1).");
}

TEST(ChangeReason, RepeatedWorkCountsOnlyOnThePath) {
    const std::string tasks = "{'tasks': [{'id': 'long', 'work': 10e9}, {'id': 'short', 'work': 2e9}]}";
    const auto crash = [&](const std::string& node) {
        return reasonOfCases({"nodes=4", "'failures': {'crashes': [{'node': '" + node + "', 'at': 1}]},", tasks},
                             {.workload = tasks});
    };
    EXPECT_EQ(crash("n0"), "1 task runs again, and on the critical path, lost work and recovery take 1 s instead of 0 s.");
    EXPECT_EQ(crash("n1"), "the work that is done again is not on the critical path.");
    EXPECT_EQ(crash("n3"), "the tasks on the critical path run at the same times as before.");
}

TEST(ChangeReason, ALongTaskThatStartsLateHasWaitedForACore) {
    const std::string tasks = "{'tasks': [{'id': 'a', 'work': 1e9}, {'id': 'b', 'work': 1e9}, {'id': 'c', 'work': 4e9}]}";
    EXPECT_EQ(reasonOfCases({"nodes=2", "'scheduler': 'fifo',", tasks}, {"nodes=2", "'scheduler': 'heft',", tasks}),
              "on the critical path, waiting for a core takes 1 s instead of 0 s (1 s before c).");
}

TEST(ChangeReason, NamesANodeThatIsCutOff) {
    const std::string job = "'fork-join[width=12,bytes=1MB]'", fifo = "'scheduler': 'fifo',";
    EXPECT_EQ(reasonOfCases({"nodes=4", fifo + "'failures': {'cuts': [{'link': 'n2', 'at': 0}], 'stallTimeout': 5},", job},
                            {"nodes=4", fifo, job}),
              "n2 is cut off, and counts as lost only at 5.1 s, after a transfer has stalled for 5 s.");
}

// The sum of the differences "A s instead of B s" in the sentence, whose seconds are exact.
double namedDelay(const Run& run, const Run& baseline) {
    const std::string said =
        changeReasonOf(run, baseline, [](double seconds, double) { return formatNumber(seconds, 15) + " s"; }).sentence.english();
    const std::string between = " s instead of ";
    double sum = 0;
    for (std::size_t at = said.find(between); at != std::string::npos; at = said.find(between, at + 1))
        sum += std::stod(said.substr(said.rfind(' ', at - 1))) - std::stod(said.substr(at + between.size()));
    return sum;
}

// The first two numbers that the sentence compares must differ in the direction in which the makespan has moved.
TEST(ChangeReason, PointsTheRightWayAndAddsUpInRandomScenarios) {
    int compared = 0, added = 0;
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
        const std::string said = reasonBetween(**now, **before), between = " instead of ";
        if (said.starts_with("every task")) continue;
        const std::size_t at = said.find(between);
        ASSERT_NE(at, std::string::npos) << seed << ": " << said;
        const double first = std::stod(said.substr(said.rfind(' ', said.find_last_of("0123456789", at))));
        EXPECT_EQ(first > std::stod(said.substr(at + between.size())), a.makespan > b.makespan) << seed << ": " << said;
        ++compared;
        if (said.find("round") != std::string::npos) continue;
        const double delay = a.makespan - b.makespan;
        EXPECT_NEAR(namedDelay(**now, **before), delay, 0.1001 * std::abs(delay)) << seed << ": " << said;
        ++added;
    }
    EXPECT_GT(compared, 40);
    EXPECT_GT(added, 30);
}

}  // namespace
}  // namespace loom
