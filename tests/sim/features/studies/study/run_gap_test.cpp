#include "core/features/studies/run_gap.h"

#include <algorithm>
#include <array>
#include <cmath>

#include <gtest/gtest.h>

#include "core/features/studies/moved_task.h"
#include "core/schedule/own_schedulers.h"
#include "sim/analysis/explain/reasons.h"
#include "sim/features/studies/study/rivals.h"
#include "sim/session/session.h"
#include "tests/support/system_run.h"

namespace loom::run_gap_test {
namespace {

RunPtr runUnder(const std::string& scheduler, const std::string& keys) {
    std::string text = "{'clusterloom': 1, 'scheduler': '" + scheduler + "', " + keys + "}";
    std::ranges::replace(text, '\'', '"');
    return test::checkedRun(text);
}

std::string reasonOf(const char* worse, const char* better, const std::string& keys, const char* metric = kMakespanMetric) {
    return gapSentence(gapBetween(*runUnder(worse, keys), *runUnder(better, keys), metric), worse).english();
}

// fifo gives both nodes to the short tasks first, and ends at 13 s instead of 11 s.
constexpr const char* kChain = R"('platform': 'star[nodes=2,latency=0]', 'workload': {'tasks': [{'id': 's1', 'work': 2e9},
    {'id': 's2', 'work': 2e9}, {'id': 'long', 'work': 10e9}, {'id': 'tail', 'work': 1e9}], 'edges': [{'from': 'long', 'to': 'tail'}]})";

TEST(RunGap, NamesTheTaskThatWaitsOnThePathAndWhatRanInstead) {
    EXPECT_EQ(reasonOf("fifo", "heft", kChain), "fifo loses 2 s on the critical path: long waits for a core (+2 s).");
    const RunPtr run = runUnder("fifo", kChain);
    RunControl control;
    const std::string said = explainWait(*run, TaskId(2), explainTask(*run, TaskId(2), control).value()).text.english();
    EXPECT_TRUE(said.starts_with("long is ready at 0 s, and starts on n0 2 s later. Meanwhile n0 runs s1. The rule: ")) << said;
}

// The second task waits for the first in both runs, which have them in opposite orders. The late crash keeps the parts on the
// path.
TEST(RunGap, NamesNoTaskWhoseWaitHasOnlyMoved) {
    const auto tasks = [](const std::string& first, const std::string& second, const std::string& work) {
        return "'platform': 'star[nodes=1]', 'failures': {'crashes': [{'node': 'n0', 'at': 99}]}, 'workload': {'tasks': [{'id': "
               "'" +
               first + "', 'work': " + work + "}, {'id': '" + second + "', 'work': 1e9}]}";
    };
    const RunPtr worse = runUnder("fifo", tasks("a", "b", "21e9")), better = runUnder("fifo", tasks("b", "a", "20e9"));
    EXPECT_EQ(gapSentence(gapBetween(*worse, *better, kMakespanMetric), "x").english(),
              "x loses 1 s on the critical path: tasks wait for a core (+1 s).");
    EXPECT_TRUE(gapBetween(*worse, *better, "bytesMoved").parts.empty());
}

// fifo leaves "big" for last, beside which one of two cores idles for 4 s.
TEST(RunGap, NamesIdleCoresWhereTheLoadIsTheLimit) {
    EXPECT_EQ(reasonOf("fifo", "heft", R"('platform': 'star[nodes=2]', 'workload': {'tasks': [{'id': 'a1', 'work': 2e9},
        {'id': 'a2', 'work': 2e9}, {'id': 'a3', 'work': 2e9}, {'id': 'a4', 'work': 2e9}, {'id': 'big', 'work': 4e9}]})"),
              "fifo loses 2 s on the average core: cores idle until big ends (+2 s).");
}

// The waits are 0, 9 and 108 s under fcfs, and 0, 19 and 8 s under sjf.
TEST(RunGap, NamesGroupsOfJobsInAQueue) {
    EXPECT_EQ(reasonOf("fcfs", "sjf", R"('platform': 'star[nodes=1]', 'workload': {'tasks': [{'id': 'a', 'work': 10e9},
        {'id': 'b', 'work': 100e9, 'release': 1}, {'id': 'c', 'work': 10e9, 'release': 2}]})",
                       "meanWait"),
              "fcfs loses 30 s in mean wait: jobs up to 10 s (+33.3 s).");
}

TEST(RunGap, ThePartsAddUpToTheDifferenceOfTheMetric) {
    struct Work {
        std::string keys;
        std::vector<const char*> schedulers, metrics;
    };
    const std::vector ofGraphs{"heft", "fifo", "min-min", "random", "work-stealing"};
    const std::string graph = "'network': 'max-min', 'workload': 'layered[tasks=40,width=8,deps=2,max-bytes=1GB]', ";
    const Work works[]{{graph + "'platform': 'star[nodes=2,speeds=1Gf;3Gf]'", ofGraphs, {"makespan"}},
                       {graph + "'platform': 'star[nodes=6,cores=2]'", ofGraphs, {"makespan", "meanResponse"}},
                       {graph + "'failures': {'crashes': [{'node': 'n1', 'at': 3, 'repair': 5}]}", ofGraphs, {"makespan"}},
                       {"'workload': 'jobs[tasks=60,capacity=8,load=0.95]', 'platform': 'star[nodes=8]'",
                        {"fcfs", "sjf", "easy-count"},
                        {"meanBoundedSlowdown", "p95(wait)", "makespan"}},
                       {"'workload': 'requests[devices=4,count=9,gap=150ms,work=2Gflop,deadline=300ms]', 'platform': "
                        "'edge-fog-cloud[fogs=1,devices=4]'",
                        {"offload-nearest", "offload-cloud", "offload-local"},
                        {"missedDeadlines"}}};
    std::array<int, 3> kinds{};
    for (std::size_t seed = 1; seed <= 20; ++seed)
        for (const Work& work : works) {
            const std::string keys = "'seed': " + std::to_string(seed) + ", " + work.keys;
            const RunPtr a = runUnder(work.schedulers[seed % work.schedulers.size()], keys);
            const RunPtr b = runUnder(work.schedulers[(seed + 1 + seed % 2) % work.schedulers.size()], keys);
            ASSERT_TRUE(a && b && a->complete() && b->complete()) << keys;
            for (const char* metric : work.metrics) {
                const RunGap gap = gapBetween(*a, *b, metric);
                double sum = 0;
                for (const GapPart& part : gap.parts) sum += part.amount;
                EXPECT_NEAR(sum, RunMeasures(*a).value(gap.metric.name)->value - RunMeasures(*b).value(gap.metric.name)->value,
                            1e-6)
                    << metric << keys;
                kinds.at(static_cast<std::size_t>(gap.kind)) += std::abs(sum) > 1e-3 ? 1 : 0;
            }
        }
    EXPECT_GE(std::ranges::min(kinds), 15);
}

TEST(RunGap, SplitsTheLatencyOfAServiceAndTheBill) {
    const auto serve = [](const std::string& replicas) {
        return test::checkedRun(
            R"({"clusterloom": 1, "workload": "llm[model=llama3-8b,rate=40,duration=5s,prompt=3000,output=20]", "prices": {"currency": "USD", "nodes": [{"perHour": 2}]},
            "system": "serving[replicas=)" +
            replicas + "]\"}");
    };
    const RunPtr few = serve("1"), many = serve("3");
    for (const char* metric : {"system.p99Ttft", "system.meanLatency", "system.p95Latency", "system.meanTpot", "cost"}) {
        const RunGap gap = gapBetween(*few, *many, metric);
        EXPECT_FALSE(gap.parts.empty()) << metric;
        EXPECT_NEAR(gap.total, RunMeasures(*few).value(metric)->value - RunMeasures(*many).value(metric)->value, 1e-6) << metric;
    }
    EXPECT_EQ(gapBetween(*few, *many, "system.p99Ttft").parts.at(0).name.english(), "queue time");
}

TEST(MovedTask, KeepsTheOtherTasksAndTheDependencies) {
    const RunPtr run = runUnder("fifo", kChain);
    const auto makespanWith = [&](std::size_t task, std::size_t node) {
        ScenarioFile file = run->scenario->file;
        file.scheduler = {"own:manual", {}};
        file.ownSchedulers = std::make_shared<OwnSchedulers>(
            OwnSchedulers{{{"own:manual", schedulerOf(withMovedTask(*run, {}, TaskId(task), NodeId(node), Time::zero()))}}});
        RunControl control;
        return makespanOf(resolveScenario(file).value(), control).value();
    };
    EXPECT_EQ(makespanWith(0, 0), 13);
    EXPECT_EQ(makespanWith(0, 1), 11);
    EXPECT_EQ(makespanWith(2, 1), 12) << "long goes before s2";
    EXPECT_EQ(makespanWith(3, 0), 13) << "tail stays behind long";
}

// heft plans both tasks on the fast n1, which crashes; the repair of the plan sends them to n0.
TEST(MovedTask, WaitsForTheRepairOfItsNodeAndLeavesThePast) {
    const RunPtr run = runUnder("heft", R"('platform': 'star[nodes=2,latency=0,speeds=1Gf;4Gf]',
        'failures': {'crashes': [{'node': 'n1', 'at': 0.5, 'repair': 1}]},
        'workload': {'tasks': [{'id': 'a', 'work': 4e9}, {'id': 'b', 'work': 8e9}], 'edges': [{'from': 'a', 'to': 'b'}]})");
    ASSERT_EQ(run->totals.lastCommit.seconds(), 12.5);
    const ManualSchedule manual = withMovedTask(*run, {}, TaskId(1), NodeId(1), Time::fromSeconds(6));
    ScenarioFile file = run->scenario->file;
    file.scheduler = {"own:manual", {}};
    file.ownSchedulers = std::make_shared<OwnSchedulers>(OwnSchedulers{{{"own:manual", schedulerOf(manual)}}});
    const auto outcome = [&] {
        RunControl control;
        return outcomeOfMoves(*simulate(resolveScenario(file).value(), control).value(), manual).english();
    };
    EXPECT_EQ(outcome(), "b cannot stay on n1: a failure sends it to n0.");
    pinMovedTasks(file, manual);
    EXPECT_EQ(outcome(), "b runs on n1 from 4.5 s; a failure moves others.");
}

TEST(Rivals, OnlyThoseThatSaySoDependOnTheSeed) {
    const std::string keys = "'workload': 'cholesky[tiles=4]', 'platform': 'star[nodes=3,speeds=1Gf;2Gf;3Gf]', 'seed': ";
    for (const RegistryEntry& entry : schedulerRegistry()) {
        if (mayDrawNumbers({entry.name, {}})) continue;
        EXPECT_EQ(runUnder(entry.name, keys + "1")->trace->end(), runUnder(entry.name, keys + "2")->trace->end()) << entry.name;
    }
}

TEST(Rivals, OnlyThoseThatAreMarkedDependOnTheTrueRunTimes) {
    const std::string keys = "'workload': 'layered[tasks=30,width=8]', 'platform': 'star[nodes=3,speeds=1Gf;2Gf;3Gf]'";
    const ScenarioPtr exact = runUnder("fifo", keys)->scenario;
    for (const RegistryEntry& entry : schedulerRegistry()) {
        if (isClairvoyant(*exact, {entry.name, {}})) continue;
        EXPECT_EQ(runUnder(entry.name, keys)->trace->end(), runUnder(entry.name, keys + ", 'information': 'blind'")->trace->end())
            << entry.name;
    }
    const auto knowsUnder = [](const std::string& parameters) {
        return isClairvoyant(*runUnder("sjf", "'workload': 'jobs[tasks=20,capacity=4" + parameters + "]'")->scenario,
                             {"sjf", {}});
    };
    EXPECT_TRUE(knowsUnder("")) << "by default, users request their true run times";
    EXPECT_FALSE(knowsUnder(",estimates=too-long"));
    EXPECT_FALSE(knowsUnder(",estimates=scaled"));
}

TEST(ParetoFront, HasThePointsThatNoOtherBeats) {
    const std::vector<std::pair<double, double>> points{{3, 1}, {1, 5}, {2, 5}, {3, 1}, {2, 2}, {4, 6}};
    EXPECT_EQ(paretoFront(RankMetric(), RankMetric("cost"), points), (std::vector<std::size_t>{1, 4, 0, 3}));
    EXPECT_EQ(paretoFront(RankMetric(), RankMetric("utilisation"), points), (std::vector<std::size_t>{1, 5}));
}

TEST(Rivals, OfAQueueAreBatchPoliciesThatTreatTimeLimitsAlike) {
    const ScenarioPtr queue = runUnder("fcfs[overrun=allow]", "'workload': 'jobs[tasks=30,capacity=4]'")->scenario;
    EXPECT_EQ(queue->work.metric, "meanBoundedSlowdown");
    const std::vector<Spec> rivals = allRivals(*queue);
    EXPECT_GE(rivals.size(), 4U);
    for (const Spec& rival : rivals) EXPECT_TRUE(rival.text().ends_with("overrun=allow]")) << rival.text();
}

}  // namespace
}  // namespace loom::run_gap_test
