#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/features/checker/checker.h"
#include "sim/real/real_scenario.h"
#include "sim/real/same_job.h"
#include "tests/sim/real/real_support.h"

namespace loom {
namespace {

ScenarioPtr digitServer(const std::string& workload, const std::string& system, int workers, const std::string& more = "") {
    const std::string text = R"({"clusterloom": 1, "platform": "star[nodes=2]", "workload": ")" + workload + R"(", "system": ")" +
                             system + R"(", "real": {"kernel": "inference", "workers": )" + std::to_string(workers) + "}" + more +
                             "}";
    return resolveScenario(parseScenario(text, "test").value()).value();
}

SameJob servedDigits(const ScenarioPtr& scenario, const SameJobOptions& options = {}) {
    RunControl control;
    SameJob job = measureSameJob(*scenario, control, options).value();
    EXPECT_TRUE(job.real.run->complete()) << job.real.run->failure;
    EXPECT_EQ(job.real.run->world, WorldKind::real);
    for (const Violation& violation : checkTrace(*job.real.run, 3)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    return job;
}

double servedFigure(const SameJob& job, const char* name) { return figureValue(job.real.run->systemFigures, name).value(); }

TEST(RealServing, EveryRequestGetsTheLabelOfASerialRun) {
    const SameJob job = servedDigits(digitServer("inference[count=60,rate=2000]", "serving", 2));
    const auto graph = test::inferenceGraph(60, 1);
    const std::vector<ItemAnswer> serial =
        test::runSerially(*test::kernelFrom("inference", test::setupFor(graph)).value(), *graph);
    ASSERT_EQ(job.real.results.answers.size(), serial.size());
    for (std::size_t i = 0; i < serial.size(); ++i) EXPECT_EQ(job.real.results.answers[i].label, serial[i].label) << i;
    EXPECT_EQ(job.real.results.duplicates, 0U);
    EXPECT_EQ(job.answers->real->makespan, servedFigure(job, "meanLatency"));
    EXPECT_EQ(sameJobOfSaved(job.real.run, Progress())->answers->simulated.makespan, job.answers->simulated.makespan);
}

TEST(RealServing, ABatchKeepsItsMaximumSizeAndWait) {
    const SameJob job = servedDigits(digitServer("inference[count=18,rate=0]", "serving[maxNumSeqs=8,maxWait=50ms]", 1));
    EXPECT_EQ(servedFigure(job, "steps"), 3);
    EXPECT_EQ(servedFigure(job, "maxBatch"), 8);
    EXPECT_GE(servedFigure(job, "maxQueueTime"), 0.05);
}

TEST(RealServing, ThePredictionPrecedesTheRunAndIgnoresStatedTimes) {
    double predicted = 0;
    const auto started = [&](const SameJob& job) {
        EXPECT_EQ(job.real.run->trace->size(), 0U);
        predicted = job.answers->simulated.makespan;
    };
    const SameJob job = servedDigits(digitServer("inference[count=40,rate=0,time=100s]", "serving[slowdown=9]", 1),
                                     {.oneIn = 10, .started = started});
    EXPECT_EQ(servedFigure(job, "requests"), 4);
    EXPECT_NEAR(predicted, job.real.overheadSeconds + 4 * job.calibration.secondsEach, 1e-4 * predicted);
    EXPECT_EQ(job.answers->simulated.makespan, predicted);
}

TEST(RealServing, AnotherReplicaAnswersAfterACrash) {
    const SameJob job = servedDigits(digitServer("inference[count=60,rate=1000]", "serving[router=round-robin,timeout=10ms]", 2,
                                                 R"(, "failures": {"crashes": [{"node": "n1", "at": 0.02}]})"));
    EXPECT_EQ(servedFigure(job, "requests"), 60);
    EXPECT_EQ(job.real.results.answers.size(), 60U);
}

TEST(RealServing, RequestsWaitForAPausedReplica) {
    const SameJob job = servedDigits(digitServer("inference[count=20,rate=1000]", "serving[timeout=10ms,startup=0]", 1,
                                                 R"(, "failures": {"pauses": [{"node": "n0", "at": 0.005, "duration": 0.1}]})"));
    EXPECT_EQ(servedFigure(job, "requests"), 20);
}

TEST(RealServing, ALongRunIsDeclinedOrCancelled) {
    const ScenarioPtr scenario = digitServer("inference[count=100,rate=0.01]", "serving", 1);
    RunControl control;
    EXPECT_EQ(measureSameJob(*scenario, control, {.longest = 60})->real.run, nullptr);
    const auto cancel = [&](const SameJob&) { control.progress.cancel(); };
    EXPECT_EQ(measureSameJob(*scenario, control, {.started = cancel})->real.run->outcome, Outcome::cancelled);
}

TEST(RealServing, RefusesWhatThreadsCannotDo) {
    EXPECT_THAT(checkRunsForReal(*digitServer("llm[count=2]", "serving", 1)).error().text(),
                testing::HasSubstr("language model"));
    EXPECT_THAT(checkRunsForReal(*digitServer("inference", "serving", 1, R"(, "autoscaler": "hpa")")).error().text(),
                testing::HasSubstr("an autoscaler"));
}

}  // namespace
}  // namespace loom
