// `ddp` and `parameter-server` beside closed forms and beside one worker that learns alone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cmath>
#include <set>
#include <string>

#include "core/features/training/data_parallel/data_parallel_messages.h"
#include "core/features/training/data_parallel/shard_layout.h"
#include "core/features/training/learning/learner.h"
#include "core/model/laws/training.h"
#include "core/scenario/scenario.h"
#include "core/systems/system_reasons.h"
#include "tests/support/formulas/textbook.h"
#include "tests/support/system_run.h"

namespace loom::test {
namespace {

using ::testing::HasSubstr;

constexpr const char* kResNet = "training[forward=50ms,backward=100ms,steps=3]";  // 102.4 MB of gradients
constexpr double kResNetBytes = 102.4e6, kPortRate = 12.5e9;
// Eight workers take 0.2 s a step, and nothing else takes time.
constexpr const char* kLesson = "forward=50ms,backward=150ms,samples=1,batch=8,width=4,model=quadratic,";
constexpr const char* kIdealStar = "star[nodes=8,latency=0s,bandwidth=1000Tbps]";

std::string starOf(int nodes, const char* latency = "0s") {
    return "star[nodes=" + std::to_string(nodes) + ",bandwidth=100Gbps,latency=" + latency + "]";
}

RunPtr trainingRun(const std::string& job, const std::string& system, const std::string& platform,
                   const std::string& failures = "{}") {
    return checkedRun(R"({"clusterloom": 1, "workload": ")" + job + R"(", "system": ")" + system + R"(", "platform": ")" +
                      platform + R"(", "failures": )" + failures + "}");
}

RunPtr lessonRun(const std::string& job, const std::string& system, const std::string& failures = "{}") {
    return trainingRun("training[" + (kLesson + job) + "]", system, kIdealStar, failures);
}

double figureOf(const RunPtr& run, const std::string& name) { return run ? systemFigure(*run, name) : -1; }

double lawOf(const RunPtr& run, const std::string& name) {
    for (const ExpectedFigure& law : run->scenario->system->laws())
        if (law.figure.name == name) return law.figure.value;
    return -1;
}

// Of the simulation, which the plan's closed form must meet too.
double stepOf(const std::string& job, const std::string& system, const std::string& platform) {
    const RunPtr run = trainingRun(job, system, platform);
    if (!run) return -1;
    EXPECT_NEAR(lawOf(run, "stepSeconds") / figureOf(run, "stepSeconds"), 1, 1e-5) << system;
    return figureOf(run, "stepSeconds");
}

double lossAlone(Learning::Model model, std::uint64_t steps, std::uint64_t batch, double rate) {
    const auto learner = makeLearner({.model = model, .width = 4});
    return learner->assess(trainAlone(*learner, steps, batch, rate)).loss;
}

TEST(Ddp, BucketsOverlapTheBackwardPass) {
    const laws::OverlappedTraining law =
        laws::overlappedTraining({kResNetBytes, 1 << 20, 25 << 20, 0.05, 0.1, 0, 64, {1e-5, 8e-11}});
    const std::string platform = starOf(64, "5us");
    const RunPtr run = trainingRun(kResNet, "ddp[algorithm=ring]", platform);
    EXPECT_NEAR(figureOf(run, "stepSeconds"), law.iteration, 1e-7);
    EXPECT_NEAR(figureOf(run, "exposedSeconds"), law.exposed, 1e-7);
    EXPECT_NEAR(lawOf(run, "exposedSeconds"), law.exposed, 1e-9);
    EXPECT_NEAR(stepOf(kResNet, "ddp[algorithm=ring,overlap=false]", platform), law.withoutOverlap, 1e-7);
    EXPECT_NEAR(stepOf(kResNet, "ddp[algorithm=ring,buckets=single]", platform), law.singleBucket, 1e-7);
}

TEST(Ddp, AccumulationCompressionAndSharding) {
    const double ring = laws::ringTime(kResNetBytes, 4, kPortRate);
    const auto step = [](const std::string& more) { return stepOf(kResNet, "ddp[buckets=single," + more + "]", starOf(4)); };
    EXPECT_NEAR(step("accumulate=3"), 0.45 + ring, 1e-7);
    EXPECT_NEAR(step("compression=4,codecRate=10.24GBps"), 0.15 + ring / 4 + 0.01, 1e-7);
    EXPECT_NEAR(step("zero=1,accumulate=3"), 0.45 + ring, 1e-7);
    EXPECT_NEAR(step("zero=2,accumulate=3"), 0.45 + 2 * ring, 1e-7);
    EXPECT_NEAR(step("zero=3,accumulate=3"), 3 * (0.15 + 1.5 * ring), 1e-7);
    // FSDP hides all but the first gather of each pass, and the last reduction.
    EXPECT_NEAR(stepOf("training[forward=50ms,backward=100ms,steps=1,layers=6]", "ddp[zero=3]", starOf(4)), 0.15 + 1.5 * ring / 6,
                1e-7);
}

TEST(Ddp, ATransformerIsShardedWhereItMustBe) {
    const char* platform = "gpu-cluster[servers=1,gpu=h100]";
    const RunPtr run = trainingRun("transformer[weights=8B,batch=16,steps=1]", "ddp", platform);
    EXPECT_GT(figureOf(run, "zero"), 0);
    EXPECT_GT(figureOf(run, "mfu"), 0.25);
    EXPECT_LT(figureOf(run, "mfu"), 0.7);
}

TEST(Ddp, RepeatedStepsStraggleAsSimulatedOnesDo) {
    const std::string job = "training[forward=50ms,backward=100ms,steps=30]", system = "ddp[stragglerChance=0.1,speedSpread=0.1,";
    const RunPtr whole = trainingRun(job, system + "simulate=30]", starOf(3)),
                 repeated = trainingRun(job, system + "simulate=1]", starOf(3));
    EXPECT_EQ(figureOf(repeated, "simulatedSteps"), 1);
    EXPECT_NEAR(figureOf(repeated, "stepSeconds") / figureOf(whole, "stepSeconds"), 1, 1e-4);
    const RunPtr many = trainingRun("training[steps=20000]", system + "simulate=1]", starOf(3));
    EXPECT_NEAR(figureOf(many, "stepSeconds") / lawOf(many, "stepSeconds"), 1, 0.02);
}

TEST(ParameterServer, RepeatedStragglersPushAfterTheOthers) {
    const auto step = [](const std::string& simulate) {
        return figureOf(trainingRun("training[forward=50ms,backward=100ms,steps=24]",
                                    "parameter-server[dedicated=true,shards=1,stragglerChance=0.1,simulate=" + simulate + "]",
                                    "star[nodes=7,bandwidth=10Gbps]"),
                        "stepSeconds");
    };
    EXPECT_NEAR(step("1") / step("24"), 1, 0.02);
}

TEST(ParameterServer, RepeatedStepsDoNotWaitForAPausedBackup) {
    const RunPtr run = lessonRun("steps=10,rate=0.1", "parameter-server[shards=1,backups=1,simulate=1]",
                                 R"({"pauses": [{"node": "n5", "at": 1.01, "duration": 2}]})");
    // Seven workers share eight samples, so each takes two.
    EXPECT_NEAR(run->trace->end().seconds(), 10 * 0.4, 1e-4);
}

TEST(ParameterServer, EndsWithoutAPausedWorkerThatNobodyWaitsFor) {
    for (const std::string system : {"backups=1,simulate=1", "consistency=async"}) {
        const RunPtr run = lessonRun("steps=10,rate=0.1", "parameter-server[shards=1," + system + "]",
                                     R"({"pauses": [{"node": "n5", "at": 1.01, "duration": 100}]})");
        EXPECT_LT(run->trace->end().seconds(), 4.01) << system;
        EXPECT_EQ(figureOf(run, "steps"), 10) << system;
    }
}

TEST(ParameterServer, TheFormulaOfStaleStepsCountsTheSlowWorkersTransfers) {
    const RunPtr run =
        trainingRun(kResNet, "parameter-server[consistency=stale,shards=1,slowWorkers=1,overlap=false]", starOf(3));
    EXPECT_NEAR(lawOf(run, "stepSeconds"), 4 * 0.15 + 2 * kResNetBytes / kPortRate, 1e-9);
}

TEST(DataParallel, SynchronousStepsLearnTheSameOnAnyNumberOfWorkers) {
    const double alone = lossAlone(Learning::Model::digits, 6, 64, 0.5);
    for (const char* system : {"ddp[workers=1]", "ddp[workers=7,simulate=1]", "parameter-server[workers=3]",
                               "parameter-server[backups=2,stragglerChance=0.2]"})
        EXPECT_EQ(figureOf(trainingRun("training[model=digits,width=4,steps=6]", system, starOf(8)), "finalLoss"), alone)
            << system;
}

TEST(DataParallel, ARestartGoesBackToTheSavedWeights) {
    const char* crash = R"({"crashes": [{"node": "n7", "at": 1.5}]})";
    const std::string saves = "checkpointEvery=5,checkpointTime=0s,restart=1s,simulate=2,";
    // Steps 5 to 19 follow the restart; seven workers share eight samples, so one has two.
    const RunPtr elastic = lessonRun("steps=20,rate=0.1", "ddp[" + saves + "minWorkers=4]", crash);
    EXPECT_NEAR(elastic->trace->end().seconds(), 2.5 + 15 * 0.4, 1e-6);
    EXPECT_EQ(figureOf(elastic, "finalLoss"), lossAlone(Learning::Model::quadratic, 20, 8, 0.1));
    const char* repaired = R"({"crashes": [{"node": "n7", "at": 1.5, "repair": 1}]})";
    EXPECT_EQ(figureOf(lessonRun("steps=20,rate=0.1", "parameter-server[" + saves + "shards=1]", repaired), "finalLoss"),
              figureOf(elastic, "finalLoss"));
    const RunPtr async = lessonRun("steps=20,rate=0.1", "parameter-server[" + saves + "consistency=async,shards=8]", repaired);
    EXPECT_NEAR(async->trace->end().seconds(), 3.5 + 15 * 0.2, 1e-6);
    EXPECT_LT(figureOf(async, "finalLoss"), 0.05 * figureOf(async, "firstLoss"));
}

TEST(DataParallel, AStepIsSimulatedAgainOnlyWhereTheSpareIsDifferent) {
    const auto simulated = [](const std::string& platform) {
        return figureOf(trainingRun("training[steps=100]", "ddp[workers=3,simulate=1]", platform,
                                    R"({"crashes": [{"node": "n1", "at": 5}]})"),
                        "simulatedSteps");
    };
    EXPECT_EQ(simulated(starOf(4)), 1);
    EXPECT_EQ(simulated("two-tier[racks=2,nodes=2]"), 2);
}

TEST(ParameterServer, TheServersPortsBoundAStep) {
    const std::string job = "training[forward=1ms,backward=1ms,steps=2]";
    EXPECT_NEAR(stepOf(job, "parameter-server[dedicated=true,shards=4,overlap=false]", starOf(20)),
                0.002 + laws::parameterServerTime(kResNetBytes, 16, 4, kPortRate, false), 1e-7);
    // A shard on every worker moves as much as a ring does.
    EXPECT_NEAR(stepOf(job, "parameter-server[overlap=false]", starOf(8)), 0.002 + laws::ringTime(kResNetBytes, 8, kPortRate),
                1e-7);
}

TEST(ParameterServer, TheWorkersOfAMachinePullOnce) {
    const char* platform = "gpu-cluster[servers=2,gpus=4,ports=1,port=10Gbps]";
    const double together = figureOf(trainingRun(kResNet, "parameter-server[simulate=1]", platform), "exposedSeconds");
    EXPECT_GT(figureOf(trainingRun(kResNet, "parameter-server[simulate=1,aggregate=false]", platform), "exposedSeconds"),
              3 * together);
}

TEST(ParameterServer, BundledFlowsKeepTheBytesOfEveryTeamAndShard) {
    const ShardLayout layout{{}, 301, std::vector<WorkerTeam>(301), std::vector<std::uint32_t>(97)};
    std::vector<double> received(97);
    double flows = 0;
    for (std::uint32_t team = 0; team < 301; ++team) {
        double sent = 0;
        for (const ShardSlice& slice : layout.slicesOf(team)) {
            sent += slice.share;
            received[slice.shard] += slice.share;
            ++flows;
        }
        EXPECT_NEAR(sent, 1, 1e-12);
    }
    EXPECT_THAT(received, ::testing::Each(::testing::DoubleNear(301.0 / 97, 1e-9)));
    EXPECT_LE(flows, layout.waveFlows());
}

TEST(ParameterServer, OneSlowWorkerHoldsUpAllUnlessNobodyWaits) {
    const auto rate = [](const std::string& system) {
        return figureOf(lessonRun("steps=58,rate=0.01", "parameter-server[shards=1,slowWorkers=1," + system + "]"),
                        "gradientsPerSecond");
    };
    EXPECT_NEAR(rate("consistency=sync,simulate=1"), laws::syncThroughput(8, 0.2, 4), 1e-4);
    EXPECT_NEAR(rate("consistency=async"), laws::asyncThroughput(8, 0.2, 4), 1e-3);
    // The fast ones end `slack` steps ahead.
    EXPECT_NEAR(rate("consistency=stale,slack=3") / laws::staleSyncThroughput(8, 0.2, 4), 58.0 / 55, 0.02);
    EXPECT_NEAR(rate("backups=1,simulate=1"), 7 / 0.4, 1e-4);
}

TEST(ParameterServer, StalenessCostsLoss) {
    const auto run = [](double rate, const std::string& system) {
        return lessonRun("steps=100,targetLoss=0.01,rate=" + std::to_string(rate), "parameter-server[shards=1," + system + "]");
    };
    const double limit = laws::staleDescentLimit(7);
    const RunPtr stable = run(0.8 * limit, "consistency=async"), unstable = run(1.2 * limit, "consistency=async");
    EXPECT_EQ(figureOf(stable, "mostStaleness"), 7);
    EXPECT_EQ(figureOf(stable, "diverged"), 0);
    EXPECT_LT(figureOf(stable, "timeToTarget"), figureOf(run(0.8 * limit, "simulate=1"), "timeToTarget"));
    EXPECT_EQ(figureOf(unstable, "diverged"), 1);
    EXPECT_EQ(figureOf(unstable, "reachedTarget"), 0);
    for (const char* failure : {"missedTarget", "learntNothing"}) {
        EXPECT_EQ(figureOf(stable, failure), 0);
        EXPECT_EQ(figureOf(unstable, failure), 1);
    }
    EXPECT_EQ(figureOf(run(1.2 * limit, "consistency=async,damping=staleness"), "reachedTarget"), 1);
}

TEST(ParameterServer, GoesOnWithoutAWorkerThatHoldsNoShard) {
    const char* crash = R"({"crashes": [{"node": "n5", "at": 0.5, "repair": 0.6}]})";
    for (const char* system : {"consistency=async", "consistency=stale,slack=0", "backups=1,simulate=1"}) {
        const RunPtr run =
            lessonRun("steps=10,rate=0.1", "parameter-server[shards=1,restart=0.1s," + std::string(system) + "]", crash);
        EXPECT_EQ(figureOf(run, "stops"), 0) << system;
        EXPECT_EQ(figureOf(run, "steps"), 10) << system;
    }
}

// Leaves out or doubles the first record of a rule.
std::set<std::string> breachesWith(const RunPtr& run, DataParallelRule rule, int copies) {
    const std::unique_ptr<RuleFold> rules = run->scenario->system->rules();
    for (std::size_t index = 0; index < run->trace->size(); ++index) {
        const Record& record = (*run->trace)[index];
        const bool chosen = record.kind == RecordKind::ruleApplied && record.extra == static_cast<std::uint16_t>(rule);
        for (int left = chosen ? std::exchange(copies, 1) : 1; left > 0; --left) rules->read(index, record);
    }
    std::set<std::string> names;
    for (const RuleBreach& breach : rules->breaches) names.insert(breach.rule);
    return names;
}

TEST(DataParallel, TheCheckerFindsGradientsThatAreLostOrAppliedTwice) {
    const RunPtr async = lessonRun("steps=3", "parameter-server[consistency=async,shards=1]");
    EXPECT_THAT(breachesWith(async, DataParallelRule::applied, 0), ::testing::IsSupersetOf({"gradient", "staleness", "clock"}));
    EXPECT_THAT(breachesWith(async, DataParallelRule::applied, 2), ::testing::Contains("gradient"));
    EXPECT_THAT(breachesWith(lessonRun("steps=1", "parameter-server"), DataParallelRule::updated, 2),
                ::testing::Contains("gradient"));
    EXPECT_THAT(breachesWith(lessonRun("steps=1", "ddp"), DataParallelRule::exchanged, 0), ::testing::Contains("gradient"));
}

TEST(DataParallel, SaysWhoIsWaitedFor) {
    for (const auto& [system, sentence] : {std::pair{"ddp[slowWorkers=1]", "worker0 waited for worker7"},
                                           {"parameter-server[consistency=stale,slack=1,slowWorkers=1]",
                                            "worker0 may not begin its step 2: worker7 is at step 0"}}) {
        const RunPtr run = lessonRun("steps=3", system);
        std::string story;
        for (const std::size_t index : rulesAbout(*run->scenario->system, *run->trace, TaskId(0U)))
            story += ruleSentence(*run->scenario->system, *run->trace, index).english();
        EXPECT_THAT(story, HasSubstr(sentence));
    }
}

}  // namespace
}  // namespace loom::test
