// Stream jobs against hand calculations and the decisions of Flink's autoscaler.
#include <gtest/gtest.h>

#include <cmath>

#include "core/base/rng.h"
#include "core/features/streams/stream_history.h"
#include "core/features/streams/streaming_plan.h"
#include "core/scenario/scenario.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"
#include "tests/support/system_run.h"

namespace loom::test {
namespace {

// A source of 1,000 events a second for 1,000 s on n0, and after it the operator `op` from n1 on. Events are sent at once.
std::string twoOperatorStream(const std::string& op, const std::string& system = "", const std::string& more = "",
                              const std::string& source = "") {
    return R"({"clusterloom": 1, "platform": "star[nodes=8,cores=1,latency=1ms,bandwidth=1MBps]", "system": "streaming[)" +
           std::string("slotSharing=false,bufferTimeout=0") + (system.empty() ? "" : ",") + system +
           R"(]", "workload": {"duration": 1000, "operators": [{"name": "in", "rate": 1000, "parallelism": 1)" + source +
           R"(}, {"name": "op", )" + op + "}]}" + more + "}";
}

void expectStreamMetrics(const std::string& scenario, std::initializer_list<std::pair<const char*, double>> metrics) {
    const RunPtr run = checkedRun(scenario);
    ASSERT_NE(run, nullptr);
    for (const auto& [name, value] : metrics)
        EXPECT_NEAR(systemFigure(*run, name), value, 0.005 * value) << name << " of " << scenario;
}

constexpr const char* kHalfBusyOperator = R"("time": "1ms", "parallelism": 2, "buffer": 10)";

TEST(Streaming, FormulasAgreeWithSteadyRuns) {
    for (const char* op : {kHalfBusyOperator, R"("time": "4ms", "parallelism": 2, "buffer": 10)"}) {
        const RunPtr run = checkedRun(twoOperatorStream(op));
        ASSERT_NE(run, nullptr);
        int compared = 0;
        for (const ExpectedFigure& law : applicableLaws(*run->scenario->system)) {
            if (std::ranges::count(run->systemFigures, law.figure.name, &Figure::name) == 0) continue;
            EXPECT_NEAR(systemFigure(*run, law.figure.name), law.figure.value, 1e-3 * law.figure.value) << law.figure.name;
            ++compared;
        }
        EXPECT_GE(compared, 2);
    }
}

TEST(Streaming, LinksAddLatencyAndLimitThroughput) {
    expectStreamMetrics(twoOperatorStream(kHalfBusyOperator, "", "", R"(, "size": 500)"), {{"p99Latency", 1e-3 + 2e-3 + 0.5e-3}});
    expectStreamMetrics(twoOperatorStream(kHalfBusyOperator, "", "", R"(, "size": 4000)"),
                        {{"throughput", 250}, {"backpressure", 1}});
}

TEST(Streaming, ACrashReplaysFromTheLatestCompleteCheckpoint) {
    const std::string crash = R"(, "failures": {"crashes": [{"node": "n1", "at": 130}]})";
    expectStreamMetrics(twoOperatorStream(kHalfBusyOperator, "", crash),
                        {{"replayedEvents", 10e3}, {"maxLag", 70e3}, {"catchUpTime", 70}, {"restarts", 1}});
    expectStreamMetrics(twoOperatorStream(kHalfBusyOperator, "checkpointInterval=0", crash), {{"catchUpTime", 190}});
    // Each node needs 20 s for its state, so the checkpoint of 120 s is not complete.
    expectStreamMetrics(twoOperatorStream(kHalfBusyOperator + std::string(R"(, "state": "4GB")"), "", crash),
                        {{"replayedEvents", 70e3}, {"downtime", 30}, {"checkpointTime", 20}});
}

TEST(Streaming, TheEndOfTheInputDoesNotCountAsCatchingUp) {
    // The job resumes at 970 s and would need 70 s.
    const RunPtr run =
        checkedRun(twoOperatorStream(kHalfBusyOperator, "", R"(, "failures": {"crashes": [{"node": "n1", "at": 910}]})"));
    ASSERT_NE(run, nullptr);
    EXPECT_TRUE(std::isnan(systemFigure(*run, "catchUpTime")));
    EXPECT_NEAR(systemFigure(*run, "finalLag"), 40e3, 50);
}

TEST(Streaming, AJobThatNeverResumesCountsItsWholeInput) {
    const RunPtr run = checkedRun(
        twoOperatorStream(R"("time": "4ms")", "adaptive=false", R"(, "failures": {"crashes": [{"node": "n1", "at": 130}]})"));
    ASSERT_NE(run, nullptr);
    EXPECT_EQ(systemFigure(*run, "finalLag"), 1000e3 - 120e3);
}

TEST(Streaming, WarnsOfUnusedKeysAndOfLinksThatLimitSeveralSources) {
    const std::pair<std::string, std::size_t> cases[]{
        {R"({"clusterloom": 1, "workload": "stream", "platform": "star[nodes=4]"})", 0},
        {twoOperatorStream(kHalfBusyOperator, "", "", R"(, "period": 100)"), 1},
        {twoOperatorStream(kHalfBusyOperator, "", "", R"(, "changes": [{"at": 1000, "factor": 2}])"), 1},
        {twoOperatorStream(kHalfBusyOperator, "checkpointInterval=0,checkpointPause=1"), 1},
        {twoOperatorStream(kHalfBusyOperator, "", "", R"(, "size": 4000)"), 0},
        {twoOperatorStream(R"("rate": 1}, {"name": "out", "inputs": ["in", "op"])", "", "", R"(, "size": 4000)"), 1}};
    for (const auto& [text, count] : cases) {
        const RunPtr run = checkedRun(text);
        ASSERT_NE(run, nullptr);
        EXPECT_EQ(run->scenario->system->warnings.size(), count) << text;
    }
}

TEST(Streaming, PausesOfCheckpointsCostThroughput) {
    expectStreamMetrics(
        twoOperatorStream(R"("time": "2ms", "parallelism": 1, "buffer": 10)", "checkpointInterval=10,checkpointPause=2"),
        {{"throughput", 400}});
}

TEST(Streaming, WithoutASpareCoreTheJobShrinksOrWaits) {
    const std::string crash = R"(, "failures": {"crashes": [{"node": "n1", "at": 130}]})";
    expectStreamMetrics(twoOperatorStream(R"("time": "4ms", "buffer": 10)", "", crash), {{"catchUpTime", 70e3 / (1500 - 1000)}});
    const RunPtr run = checkedRun(twoOperatorStream(R"("time": "4ms")", "adaptive=false", crash));
    ASSERT_NE(run, nullptr);
    EXPECT_NE(run->outcome, Outcome::finished);
}

TEST(Streaming, Ds2SizesAllOperatorsInOneStep) {
    const RunPtr run = checkedRun(
        twoOperatorStream(R"("time": "2.5ms", "selectivity": 10}, {"name": "count", "time": "0.35ms")", "autoscaler=ds2"));
    ASSERT_NE(run, nullptr);
    const SystemTotals totals = systemTotals(*run->scenario->system, *run->trace);
    const StreamSample& last = static_cast<const StreamHistory&>(*totals.own).latest;
    EXPECT_EQ(last.operators[1].parallelism, 3);
    EXPECT_EQ(last.operators[2].parallelism, 4);
    EXPECT_EQ(systemFigure(*run, "rescalings"), 1);
}

TEST(Streaming, TheAutoscalerShrinksOnlyAfterItsDelay) {
    expectStreamMetrics(twoOperatorStream(R"("time": "1.5ms", "parallelism": 6)", "autoscaler=ds2,scaleDownDelay=440"),
                        {{"meanSubtasks", (7 + 3) / 2.0}});
}

// The numbers of JobVertexScalerTest.testParallelismScaling in flink-kubernetes-operator, commit 6e9caeb4.
TEST(Streaming, DecidesAsFlinksAutoscalerDoes) {
    const struct {
        double utilisation, maxScaleDown, input, trueRate;
        std::uint32_t from, to;
        bool isOutOfBounds;
    } cases[]{{1, 1, 50, 100, 10, 5, true},    {0.8, 1, 80, 100, 10, 10, false}, {0.8, 1, 60, 100, 10, 8, false},
              {0.8, 1, 59, 100, 10, 8, false}, {0.5, 1, 100, 40, 2, 10, true},   {0.6, 1, 100, 100, 2, 4, true},
              {1, 0.5, 10, 100, 10, 5, true},  {1, 0.6, 10, 100, 10, 4, true}};
    for (const auto& each : cases) {
        const OperatorScaling scaling =
            scaleOperator({.utilisation = each.utilisation, .boundary = 0.3, .maxScaleDown = each.maxScaleDown}, each.from,
                          each.trueRate, each.input, 0);
        EXPECT_EQ(scaling.parallelism, each.to);
        EXPECT_EQ(scaling.isOutOfBounds, each.isOutOfBounds);
    }
    // Flink gives 8 here, because it also makes the parallelism divide the number of key groups.
    EXPECT_EQ(scaleOperator({.utilisation = 0.8}, 10, 100, 50, 0).parallelism, 7U);
}

TEST(Streaming, ADayAtAMillionEventsASecondTakesFewRecords) {
    const RunPtr run = checkedRun(R"({"clusterloom": 1, "workload": "stream[rate=1M,duration=1d,swing=0.6,skew=0.5]",
                                      "platform": "star[nodes=16,cores=16]"})");
    ASSERT_NE(run, nullptr);
    EXPECT_NEAR(systemFigure(*run, "eventsRead"), 86.4e9, 1e3);
    EXPECT_LT(run->trace->size(), 50'000U);
}

TEST(Streaming, NoFullBufferGrowsInRandomGraphs) {
    for (std::uint64_t seed = 0; seed < 3000; ++seed) {
        RandomStream random(seed, Purpose::test, 1);
        StreamSpec spec{.duration = 1, .operators = {{.name = "0", .rate = 100}}};
        std::vector<FluidOperator> fluid{{.queues = {{.capacity = 1000, .length = 1}}, .inflow = 100}};
        for (std::size_t o = 1; o < 10; ++o) {
            StreamOperatorSpec op{.name = std::to_string(o), .selectivity = random.logNormal(0, 1)};
            for (std::size_t input = 0; input < o; ++input)
                if (random.below(o) < 2) op.inputs.push_back(std::to_string(input));
            spec.operators.push_back(op);
            const std::size_t subtasks = 1 + random.below(6);
            const auto length = static_cast<double>(random.below(3));
            const FluidQueue queue{.share = 1 / static_cast<double>(subtasks),
                                   .capacity = random.uniform(10, 500),
                                   .length = length,
                                   .isFull = length == 2};
            fluid.push_back({std::vector<FluidQueue>(subtasks, queue)});
        }
        solveBackpressure(*makeStreamJob(spec).value(), fluid);
        EXPECT_GT(fluid[0].outflow, 0) << seed;
        for (const FluidOperator& op : fluid) EXPECT_FALSE(op.queues[0].isFull && op.inflow > op.outflow * (1 + 1e-9)) << seed;
    }
}

TEST(Streaming, TheCheckerNoticesLostEvents) {
    const RunPtr run = checkedRun(twoOperatorStream(kHalfBusyOperator));
    ASSERT_NE(run, nullptr);
    const std::unique_ptr<RuleFold> rules = run->scenario->system->rules();
    for (std::size_t i = 0; i < run->trace->size(); ++i)
        if ((*run->trace)[i].time < Time::fromSeconds(990) || completesJob((*run->trace)[i])) rules->read(i, (*run->trace)[i]);
    EXPECT_EQ(rules->breaches.size(), 2U);
}

TEST(Streaming, BadJobsAreRefusedWithTheirPlace) {
    const std::pair<std::string, const char*> cases[]{
        {twoOperatorStream(R"("inputs": "op")"), "operators[1].inputs: no earlier operator"},
        {twoOperatorStream(R"("skew": 1)"), "operators[1].skew: needs"},
        {twoOperatorStream(R"("buffer": 0)"), "operators[1].buffer"},
        {twoOperatorStream(R"("rate": 1, "inputs": "in")"), "operators[1].inputs: an operator with"},
        {twoOperatorStream(R"("parallelism": 8)"), "9 subtasks"},
        {twoOperatorStream(R"("time": "1d")"), "thirty years"},
        {twoOperatorStream(kHalfBusyOperator, "checkpointPause=1min"), "must be shorter"},
        {twoOperatorStream(kHalfBusyOperator, "", R"(, "failures": {"taskErrors": [{"chance": 0.1}]})"),
         "failures.taskErrors: cannot"}};
    for (const auto& [text, expected] : cases) {
        const Result<ScenarioFile> file = parseScenario(text, "test");
        const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : file.error();
        ASSERT_FALSE(scenario) << text;
        EXPECT_NE(scenario.error().text().find(expected), std::string::npos) << scenario.error().text();
    }
}

}  // namespace
}  // namespace loom::test
