#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <numeric>
#include <stdexcept>

#include "core/features/checker/checker.h"
#include "core/features/ranks/collectives/collective_names.h"
#include "core/features/training/data_parallel/data_parallel_plan.h"
#include "core/features/training/learning/learner.h"
#include "sim/features/ranks/real/buffer_collective.h"
#include "sim/features/ranks/real/collective_proof.h"
#include "sim/features/ranks/real/matched_logs.h"
#include "sim/features/ranks/real/rank_findings.h"
#include "sim/features/ranks/real/thread_group.h"
#include "sim/real/same_job.h"
#include "tests/sim/real/real_support.h"
#include "tests/support/system_run.h"

namespace loom {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

ScenarioPtr scenarioOfKeys(const std::string& keys) {
    return resolveScenario(parseScenario(R"({"clusterloom": 1, )" + keys + "}", "test").value()).value();
}

// The workload is a generator's text, or a JSON object.
Result<SameJob> onRealThreads(const std::string& workload, const std::string& system, int workers) {
    RunControl control;
    const ScenarioPtr scenario = scenarioOfKeys(
        R"("platform": "star[nodes=4]", "workload": )" + (workload.starts_with('{') ? workload : '"' + workload + '"') +
        R"(, "system": ")" + system + R"(", "real": {"workers": )" + std::to_string(workers) + "}");
    return measureSameJob(*scenario, control, {.repeats = 1});
}

void expectSoundRealRun(const Run& run) {
    EXPECT_TRUE(run.complete()) << run.failure;
    EXPECT_EQ(run.world, WorldKind::real);
    for (const Violation& violation : checkTrace(run, 3)) ADD_FAILURE() << violation.rule << ": " << violation.text;
}

SameJob verifiedOnThreads(const std::string& workload, const std::string& system, int workers) {
    Result<SameJob> job = onRealThreads(workload, system, workers);
    if (!job) throw std::runtime_error(job.error().text());
    expectSoundRealRun(*job->real.run);
    EXPECT_EQ(rankFindingsOf(*job)->wrong, "");
    return std::move(*job);
}

TEST(RealCollectives, EveryAlgorithmLeavesWhatTheStandardSays) {
    for (const std::uint32_t ranks : {1U, 4U, 5U}) {
        const Status ran = runThreadGroup(ranks, [&](ProcessGroup& group) {
            const Progress progress;
            LoggedRank rank(group, progress, 600);
            std::vector<std::uint32_t> members(ranks);
            std::iota(members.begin(), members.end(), 0U);
            for (const std::string& name : collectiveKindNames())
                for (const CollectiveAlgorithm algorithm : algorithmsOf(*parseCollectiveKind(name))) {
                    if (needsSwitches(algorithm)) continue;
                    const CollectiveKind kind = *parseCollectiveKind(name);
                    const Collective collective{kind, algorithm, hasRoot(kind) ? ranks - 1 : 0, isSegmented(algorithm) ? 3U : 0U,
                                                181};
                    const CollectiveScript script(collective, members, group.rank());
                    std::vector<std::int64_t> buffer(script.elements), staging(script.staging);
                    fillForProof(buffer, group.rank());
                    BufferCollective(rank, script, buffer, staging, {}).await();
                    EXPECT_TRUE(holdsResult(buffer, collective, ranks, group.rank()))
                        << name << " by " << collectiveNamesOf(algorithm).name << " on rank " << group.rank() << " of " << ranks;
                }
        });
        EXPECT_TRUE(ran.ok());
    }
}

TEST(RealCollectives, ABufferThatNothingReachedIsNoResult) {
    std::vector<std::int64_t> buffer(12);
    fillForProof(buffer, 1);
    for (const std::string& name : collectiveKindNames()) {
        const CollectiveKind kind = *parseCollectiveKind(name);
        const std::uint32_t root = kind == CollectiveKind::reduce || kind == CollectiveKind::gather ? 1 : 0;
        EXPECT_EQ(holdsResult(buffer, {kind, algorithmsOf(kind).front(), root, 0, 96}, 3, 1), kind == CollectiveKind::barrier)
            << name;
    }
}

TEST(RealRanks, AWaitIsLaidAtTheDoorOfWhoBeganLate) {
    using Kind = RankEvent::Kind;
    const std::vector<RankLog> logs{{{.kind = Kind::receive, .peer = 1, .begin = 10, .end = 60},
                                     {.kind = Kind::await, .subject = 0, .begin = 12, .end = 60},
                                     {.kind = Kind::collective, .begin = 90, .end = 100},
                                     {.kind = Kind::await, .subject = 2, .begin = 90, .end = 100}},
                                    {{.kind = Kind::send, .peer = 0, .begin = 50, .end = 51},
                                     {.kind = Kind::collective, .begin = 55, .end = 99},
                                     {.kind = Kind::await, .subject = 1, .begin = 55, .end = 99}}};
    std::vector<std::tuple<std::uint32_t, std::uint32_t, AttemptPhase, std::int64_t>> found;
    const MatchedLogs matched(logs);
    for (const MatchedLogs::Delay& delay : matched.delays())
        found.emplace_back(delay.rank, delay.culprit, delay.phase, delay.end - delay.begin);
    EXPECT_THAT(found,
                ElementsAre(std::tuple(0U, 1U, AttemptPhase::lateSender, 38), std::tuple(1U, 0U, AttemptPhase::waiting, 35)));
}

TEST(RealRanks, ARingSendsWhatItsFormulaCounts) {
    const SameJob job = verifiedOnThreads("collective[kind=all-reduce,bytes=24kB,algorithm=ring,repeat=2]", "mpi", 3);
    EXPECT_THAT(rankFindingsOf(job)->verified, ElementsAre("all-reduce of 24 kB by ring"));
    EXPECT_EQ(job.real.run->totals.transfers, 2U * 3 * 2 * (3 - 1));
    EXPECT_EQ(job.real.run->totals.bytesMoved, 2 * 2 * (3 - 1) * 24e3);
    EXPECT_EQ(test::systemFigure(*job.real.run, "collectives"), 2);
    EXPECT_GT(rankFindingsOf(job)->costs.alpha, 0);

    const ShownAnswers shown = roundAnswers(job.answers.value());
    std::int64_t level = shown.formula;
    for (const auto* steps : {&shown.toSimulation, &shown.toReal})
        for (const AnswerStep& step : *steps) level += step.shown;
    EXPECT_EQ(level, shown.real);
    EXPECT_EQ(sameJobOfSaved(job.real.run, Progress()).value().answers->formula, job.answers->formula);
}

TEST(RealRanks, AProgramMovesWhatItsSimulationMoves) {
    const std::string program = R"json({"program": [
        "ranks 2", "split pair color rank // 2",
        "repeat 3",
        "  iallreduce 8 kB as sum; ibcast 16 kB root 1 in pair",
        "  if rank == 0", "repeat size - 1", "recv from any tag any", "end", "else", "send 100 B * rank to 0 tag rank", "end",
        "  compute 10 us; wait sum",
        "  sendrecv 200 kB to (rank + 1) % size from (rank - 1) % size tag 9",
        "  waitall; barrier",
        "end"]})json";
    const SameJob job = verifiedOnThreads(program, "mpi[reuse=false]", 4);
    EXPECT_EQ(rankFindingsOf(job)->verified.size(), 3U);
    EXPECT_EQ(job.real.run->totals.bytesMoved, job.simulated->totals.bytesMoved);
    for (const char* figure : {"messages", "rendezvousMessages", "collectives"})
        EXPECT_EQ(test::systemFigure(*job.real.run, figure), test::systemFigure(*job.simulated, figure)) << figure;
}

TEST(RealRanks, WhatCannotRunIsRefusedWithItsReason) {
    const std::string deadlock = R"({"program": ["recv from (rank + 1) % size", "send 1 B to (rank - 1) % size"]})";
    EXPECT_THAT(onRealThreads(deadlock, "mpi", 2).error().cause, HasSubstr("simulation does not finish"));
    EXPECT_THAT(onRealThreads("collective[algorithm=in-network]", "mpi", 2).error().cause, HasSubstr("switches"));
    EXPECT_THAT(onRealThreads("collective[bytes=1TB]", "mpi", 2).error().cause, HasSubstr("too large"));
    EXPECT_THAT(onRealThreads("collective[repeat=1000000]", "mpi", 2).error().cause, HasSubstr("two million"));
    EXPECT_THAT(onRealThreads("training[model=resnet-50]", "ddp", 2).error().cause, HasSubstr("only its times"));
}

TEST(RealTraining, AnyNumberOfWorkersLearnsWhatOneDoesAlone) {
    const std::string workload = "training[model=digits,width=2,steps=3,batch=7]";
    std::optional<double> alone;
    for (const auto& [system, workers] : {std::pair("ddp", 1),
                                          {"ddp[algorithm=ring]", 2},
                                          {"ddp[algorithm=recursive-doubling]", 3},
                                          {"ddp", 4},
                                          {"parameter-server", 2}}) {
        const SameJob job = verifiedOnThreads(workload, system, workers);
        if (!alone) {
            const Learning learning = *static_cast<const DataParallelPlan&>(*job.simulated->scenario->system).job->learning;
            const auto learner = makeLearner(learning);
            alone = learner->assess(trainAlone(*learner, 3, 7, learning.rate)).loss;
        }
        EXPECT_EQ(rankFindingsOf(job)->learnt->loss, *alone) << system << workers;
        EXPECT_EQ(test::systemFigure(*job.simulated, "finalLoss"), *alone);
    }
}

TEST(RealTraining, StaleGradientsAreRecordedAsTheyCame) {
    for (const char* system :
         {"parameter-server[consistency=stale,slack=1,slowWorkers=1]", "parameter-server[consistency=async]"}) {
        const SameJob job = verifiedOnThreads("training[model=quadratic,steps=6,rate=0.1]", system, 3);
        EXPECT_GE(test::systemFigure(*job.real.run, "mostStaleness"), 2) << "all three pull before the first update";
    }
}

TEST(RankPool, ACrashOfARanksWorkerChangesNoAnswer) {
    const std::string keys = R"("scheduler": "fifo", "platform": "star[nodes=3]", "real": {"kernel": "inference", "workers": 3},
        "workload": "image-recognition[images=12,partitions=4]")";
    RunControl threads;
    const RealReport expected = runReal(scenarioOfKeys(keys), threads).value();
    const ScenarioPtr scenario =
        scenarioOfKeys(keys + R"(, "failures": {"crashes": [{"node": "n1", "at": 1e-4, "repair": 1e-4}]})");
    const Status ran = runThreadGroup(3, [&](ProcessGroup& group) {
        RunControl control;
        const RealReport report = runRealOnRanks(*scenario, group, control).value();
        if (group.rank() > 0) return;
        expectSoundRealRun(*report.run);
        EXPECT_EQ(report.results.answers, expected.results.answers);
        EXPECT_EQ(report.results.labelCounts, expected.results.labelCounts);
    });
    EXPECT_TRUE(ran.ok());
}

TEST(RankPool, LabelsReachTheKernelThatCountsThem) {
    const auto graph = test::inferenceGraph(6, 2);
    const auto here = test::kernelFrom("inference", test::setupFor(graph)).value();
    const auto there = test::kernelFrom("inference", test::setupFor(graph)).value();
    std::vector<std::uint64_t> counts;
    test::runSerially(*here, *graph, &counts);
    const TaskId reduce(graph->taskCount() - 1);
    for (const DataId data : graph->inputs(reduce)) there->takeOver(here->handOver(data));
    EXPECT_EQ(there->makeWorker()->run(reduce, std::atomic<bool>{false}).labelCounts, counts);
}

}  // namespace
}  // namespace loom
