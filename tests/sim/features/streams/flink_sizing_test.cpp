// Slot sharing, key groups and Flink's timeouts against hand calculations, and what a stream job tells a planner.
#include <gmock/gmock.h>

#include <algorithm>

#include "core/features/streams/streaming_plan.h"
#include "core/scenario/scenario.h"
#include "tests/support/system_run.h"

namespace loom::test::flink_sizing_test {

using ::testing::HasSubstr;

// The texts have ' for ".
RunPtr runOf(const std::string& star, const std::string& system, const std::string& operators, const std::string& failures = "",
             int duration = 1000) {
    std::string text = "{'clusterloom': 1, 'platform': 'star[latency=0," + star + "]', 'system': 'streaming[" + system +
                       "]', 'failures': {" + failures + "}, 'workload': {'duration': " + std::to_string(duration) +
                       ", 'operators': [" + operators + "]}}";
    std::ranges::replace(text, '\'', '"');
    return checkedRun(text);
}

void expectMetric(const RunPtr& run, const char* name, double value, double tolerance = 0.01) {
    ASSERT_NE(run, nullptr);
    EXPECT_NEAR(systemFigure(*run, name), value, tolerance * value) << name;
}

std::string overloadOf(const RunPtr& run) { return run->scenario->system->overload(run->systemFigures).english(); }

// The layout is that of conf/config.yaml and conf/nexmark.yaml in github.com/nexmark/nexmark: eight task managers with one slot,
// a parallelism of 8, a checkpoint every 3 min, and 100 million events at 10 million a second. The service times are assumed.
TEST(SlotSharing, TheLayoutOfNexmarkRunsOnEightSlots) {
    const std::string source =
        "{'name': 'events', 'rate': 1e7, 'time': '5us', 'parallelism': 8},"
        "{'name': 'bids', 'time': '1us', 'selectivity': 0.92, 'size': 100, 'parallelism': 8},";
    const std::string join =
        "{'name': 'auctions', 'inputs': 'events', 'time': '1us', 'selectivity': 0.06, 'size': 500, 'parallelism': 8},"
        "{'name': 'join', 'inputs': ['bids', 'auctions'], 'keys': 6000000, 'time': '20us', 'state': '1GB', 'parallelism': 8},";
    const auto query = [&](const std::string& middle) {
        return runOf("nodes=8", "checkpointInterval=3min", source + middle + "{'name': 'sink', 'parallelism': 8}", "", 10);
    };
    expectMetric(query(""), "throughput", 8 / 6.92e-6);
    const RunPtr joined = query(join);
    expectMetric(joined, "throughput", 8 / (7e-6 + 0.98 * 21e-6));
    expectMetric(joined, "checkpoints", 1);
    EXPECT_EQ(joined->scenario->graph->taskCount(), 8U);
}

TEST(SlotSharing, AChainUsesOneCoreAndOtherThreadsUseTheRest) {
    const std::string two =
        "{'name': 'a', 'rate': 1000, 'time': '2ms', 'parallelism': 1}, {'name': 'b', 'time': '3ms', 'parallelism': 1";
    expectMetric(runOf("nodes=1,cores=2", "", two + "}"), "throughput", 200);
    expectMetric(runOf("nodes=1,cores=2", "", two + ", 'rebalance': true}"), "throughput", 1000 / 3.0);
    expectMetric(runOf("nodes=2,cores=1", "", two + ", 'rebalance': true}"), "throughput", 200);
}

TEST(SlotSharing, AChainNeedsNeitherNetworkNorBuffers) {
    const RunPtr run = runOf("nodes=4,bandwidth=1kBps", "",
                             "{'name': 'a', 'rate': 100, 'time': '2ms', 'size': 1000}, {'name': 'b', 'time': '3ms'}");
    expectMetric(run, "p99Latency", 5e-3);
    EXPECT_NEAR(run->scenario->system->expected("meanLatency").value_or(0), 5e-3, 1e-9);
}

TEST(SlotSharing, AChainInheritsSkewAndSaysSo) {
    const std::string job = "{'name': 'a', 'rate': 2000}, {'name': 'b', 'keys': 1}, {'name': 'c', 'time': '1ms'";
    const RunPtr run = runOf("nodes=4", "", job + "}");
    expectMetric(run, "throughput", 1000);
    EXPECT_THAT(inEnglish(run->scenario->warnings), testing::Contains(HasSubstr("`rebalance`")));
    expectMetric(runOf("nodes=4", "", job + ", 'rebalance': true}"), "throughput", 2000);
}

TEST(SlotSharing, ManyStarvedSubtasksStillKeepTheBottleneckBusy) {
    StreamJob job =
        *makeStreamJob({.duration = 1, .operators = {{.name = "a", .rate = 1e4}, {.name = "b"}, {.name = "c"}}}).value();
    job.execution.sharesSlots = true;
    std::vector<FluidOperator> fluid{{.queues = {{.capacity = 1e6, .length = 1}}, .servers = 99},
                                     {std::vector<FluidQueue>(98, {.share = 0.01, .capacity = 5000})},
                                     {{{.capacity = 1000, .length = 1, .isFull = true}}}};
    fluid[1].queues.push_back({.share = 0.02, .capacity = 5000, .length = 1, .isFull = true});
    solveBackpressure(job, fluid);
    EXPECT_NEAR(fluid[2].inflow, 1000, 1e-6);
}

TEST(KeyGroups, KeysCollideAndGroupsDivideUnevenly) {
    // MurmurHash3 of four zero bytes is 0x2362F9DE.
    StreamOperator op{{.name = "a", .keys = 1}};
    op.keyShares = {1};
    op.hashKeys(32'768);
    EXPECT_EQ(op.groupShares[0x2362F9DE % 32'768], 1);
    const std::string job = "{'name': 'a', 'rate': 1e5}, {'name': 'b', 'time': '1ms', 'keys': ";
    expectMetric(runOf("nodes=12", "keyGroups=0", job + "12}"), "throughput", 12e3);
    EXPECT_LE(systemFigure(*runOf("nodes=12", "", job + "12}"), "throughput"), 6e3);
    // Of 128 groups, some of the 80 subtasks get two.
    expectMetric(runOf("nodes=80", "", job + "100000000}"), "throughput", 64e3);
    expectMetric(runOf("nodes=80", "keyGroups=720", job + "100000000}"), "throughput", 80e3);
}

TEST(BufferTimeout, EventsWaitForTheFlushOrForAFullBuffer) {
    const auto run = [](const char* system, const std::string& size) {
        return runOf("nodes=2", system, "{'name': 'a', 'rate': 4000, 'size': " + size + "}, {'name': 'b', 'rebalance': true}");
    };
    expectMetric(run("", "0"), "p99Latency", 0.099);
    expectMetric(run("bufferTimeout=10ms", "0"), "meanLatency", 0.005);
    // Each of four channels gets an event every ms, and 32 fill a buffer.
    expectMetric(run("bufferTimeout=1h", "1024"), "meanLatency", 0.0155);
    const RunPtr both = run("", "1024");
    expectMetric(both, "meanLatency", both->scenario->system->expected("meanLatency").value_or(0));
}

TEST(HeartbeatTimeout, AWorkerThatIsCutOffIsReplaced) {
    const std::string job = "{'name': 'a', 'rate': 1000}, {'name': 'b', 'time': '1ms', 'keys': 10000}";
    for (const std::string fault :
         {"'partitions': [{'groups': [['n0'], ['*']], 'duration': ", "'cuts': [{'link': 'n1.up', 'repair': "}) {
        const RunPtr run = runOf("nodes=4", "", job, fault + "500, 'at': 130}]");
        expectMetric(run, "maxLag", 1000 * (10 + 50 + 10));
        expectMetric(run, "restarts", 1);
        expectMetric(run, "rescalings", 1);
        expectMetric(runOf("nodes=4", "", job, fault + "40, 'at': 130}]"), "restarts", 0);
    }
}

TEST(CheckpointTimeout, ExpiredCheckpointsRestartTheJob) {
    // A checkpoint needs 200 s.
    const std::string job = "{'name': 'a', 'rate': 1000, 'time': '0.5ms', 'state': '20GB'}";
    EXPECT_EQ(overloadOf(runOf("nodes=1", "", job)), "");
    const RunPtr run = runOf("nodes=1", "checkpointTimeout=100,tolerableFailedCheckpoints=1,maxRestarts=2", job);
    expectMetric(run, "expiredCheckpoints", 6);
    expectMetric(run, "restarts", 3);
    EXPECT_THAT(run->failure.english(), HasSubstr("checkpointTimeout"));
    EXPECT_THAT(overloadOf(run), HasSubstr("checkpoints expire"));
    EXPECT_EQ(run->scenario->system->warnings.size(), 1U);
}

TEST(StreamOverload, NamesTheLimitAndAParallelismThatDoes) {
    const auto run = [](const char* star, const std::string& more) {
        return runOf(star, "", "{'name': 'a', 'rate': 4500, 'size': 100}, {'name': 'b', 'time': '1ms', " + more + "}");
    };
    EXPECT_EQ(overloadOf(run("nodes=8", "'parallelism': 2")),
              "the backlog grows, because the operator 'b' is limited by its stated parallelism of 2, where 5 would do");
    EXPECT_THAT(overloadOf(run("nodes=2", "'keys': 1000")), HasSubstr("the operator 'b' is the bottleneck"));
    EXPECT_THAT(overloadOf(run("nodes=8", "'keys': 1000, 'skew': 2")), HasSubstr("one key"));
    EXPECT_THAT(overloadOf(run("nodes=8,bandwidth=20kBps", "'parallelism': 5")), HasSubstr("the network"));
    const RunPtr enough = run("nodes=8", "'parallelism': 5");
    EXPECT_EQ(overloadOf(enough), "");
    EXPECT_EQ(enough->scenario->system->defaultGoal, "system.p99Latency < 1 s; system.maxLag < 4500");
}

TEST(StreamOverload, TheDefaultGoalAllowsForBuffersAndRecovery) {
    const RunPtr run = runOf("nodes=4", "bufferTimeout=2s", "{'name': 'a', 'rate': 10}, {'name': 'b', 'keys': 1000}",
                             "'crashes': [{'node': 'n1', 'at': 119}]");
    EXPECT_EQ(run->scenario->system->defaultGoal, "system.p99Latency < 123 s; system.maxLag < 1230");
    expectMetric(run, "maxLag", 1190);
}

}  // namespace loom::test::flink_sizing_test
