// Each mechanism in a whole run, which the checker reads too.
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "core/features/scaling/scale_step.h"
#include "core/scenario/scenario.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_reasons.h"
#include "tests/sim/features/spark/spark_runs.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

class SparkRun {
public:
    SparkRun(const std::string& parameters, const std::string& platform, const std::string& workload,
             const std::string& more = "")
        : run_(checkedRun(sparkScenario(parameters, platform, workload, more))) {
        if (run_ == nullptr) throw std::runtime_error("the run does not begin");
    }
    const loom::Run* operator->() const { return run_.get(); }
    double operator[](const char* figure) const { return systemFigure(*run_, figure); }
    [[nodiscard]] double end() const { return run_->trace->end().seconds(); }
    [[nodiscard]] std::vector<Record> of(SparkRule rule) const { return sparkRecords(*run_, rule); }
    [[nodiscard]] SystemTotals totals() const { return systemTotals(*run_->scenario->system, *run_->trace); }
    [[nodiscard]] double law(const std::string& name) const {
        for (const ExpectedFigure& law : run_->scenario->system->laws())
            if (law.figure.name == name) return law.figure.value;
        return -1;
    }
    [[nodiscard]] std::string sentence(SparkRule rule) const {
        for (std::size_t i = 0; i < run_->trace->size(); ++i)
            if (const Record& record = (*run_->trace)[i];
                record.kind == RecordKind::ruleApplied && record.extra == static_cast<unsigned>(rule))
                return ruleSentence(*run_->scenario->system, *run_->trace, i).english();
        return {};
    }
    // The sizes that the autoscaler has gone to.
    [[nodiscard]] std::vector<int> sizes() const {
        std::vector<int> all;
        for (std::size_t i = 0; i < run_->trace->size(); ++i)
            if (const Record& record = (*run_->trace)[i]; record.kind == RecordKind::scaleStep)
                all.push_back(static_cast<int>(scaleStepOf(record).to));
        return all;
    }

private:
    RunPtr run_;
};

// One stage of tasks that take so many seconds each.
std::string oneStage(int tasks, int seconds, const std::string& more = "") {
    return R"({"datasets": [{"name": "a", "generated": true, "bytes": "1 MB", "partitions": )" + std::to_string(tasks) +
           R"(, "work": ")" + std::to_string(tasks * seconds) + " Gflop\"" + more +
           R"(}], "actions": [{"dataset": "a", "output": "discard"}]})";
}

constexpr const char* kEightNodes = "star[nodes=8]";

TEST(SparkRuns, StagesRunInWavesOfSlots) {
    const SparkRun run("cpusPerTask=2", "star[nodes=2,cores=5]", oneStage(9, 10));
    EXPECT_EQ(run.end(), 30);
    EXPECT_EQ(run.law("makespan"), 30);
    EXPECT_EQ(run["waves"], 3);
    EXPECT_EQ(run["noPreference"], 9);
}

TEST(SparkRuns, AShuffleTakesWhatItsBusiestLinkNeeds) {
    const SparkRun run("", "star[nodes=8,bandwidth=1Gbps,latency=0]", R"("shuffle[maps=8,output=1GB]")");
    EXPECT_NEAR(run.end(), 7, 1e-3);
    EXPECT_NEAR(run.law("shuffleTime"), 7, 1e-9);
    EXPECT_NEAR(run["shuffleReadBlocked"], 56, 1e-2);
    EXPECT_NEAR(run["shuffleRemoteBytes"], 7e9, 1);
    EXPECT_NEAR(run["shuffleWriteBytes"], 8e9, 1);
}

TEST(SparkRuns, ComputingHidesFetchingAsFarAsItOverlaps) {
    const SparkRun run("overlap=0.5", "star[nodes=8,bandwidth=1Gbps,latency=0]", R"("shuffle[maps=8,output=1GB,work=10Gflop]")");
    EXPECT_NEAR(run.end(), 10 + 7 + 5, 1e-3);
    EXPECT_NEAR(run["shuffleReadBlocked"], 8 * 2, 1e-2);
}

TEST(SparkRuns, IdleCoresWaitThreeSecondsForLocality) {
    const std::string job = oneStage(8, 10, R"(, "places": ["n0"])");
    const SparkRun run("", kEightNodes, job);
    EXPECT_EQ(run.end(), 13);
    EXPECT_EQ(run["nodeLocal"], 1);
    EXPECT_EQ(run["anyLocality"], 7);
    EXPECT_NE(run.sentence(SparkRule::anyLocal).find("has waited 3 s"), std::string::npos);
    EXPECT_EQ(SparkRun("localityWait=0", kEightNodes, job).end(), 10);
    EXPECT_EQ(SparkRun("localityWait=2.5s", kEightNodes, job).end(), 13);
    EXPECT_EQ(SparkRun("localityWait=2.5s,reviveInterval=0", kEightNodes, job).end(), 12.5);
}

// SPARK-18886
TEST(SparkRuns, TheOldResetKeepsShortTasksOnOneNode) {
    const std::string job = oneStage(40, 1, R"(, "places": ["n0"])");
    EXPECT_EQ(SparkRun("version=3.0", kEightNodes, job).end(), 40);
    // Every 4 s, n0 does four tasks and the others seven: a local launch after a round without rejections restarts the clock.
    EXPECT_EQ(SparkRun("version=3.1", kEightNodes, job).end(), 16);
}

TEST(SparkRuns, SpeculationFollowsItsVersion) {
    nlohmann::json truth;
    for (const nlohmann::json& list : nlohmann::json::parse(std::ifstream(referencePath("laws.json"))))
        for (const nlohmann::json& each : list)
            if (each.is_object() && each.value("id", "") == "SPARK_SPEC") truth = each["expected"];
    const std::string slow = R"("failures": {"slowdowns": [{"node": "n7", "at": 0, "duration": 1000, "factor": 20}]})";
    std::size_t which = 0;
    for (const std::string version : {"3.5", "4.0"}) {
        const SparkRun run("speculation=true,version=" + version, "star[nodes=100]", oneStage(100, 10), slow);
        const double threshold = truth["threshold"][which];
        EXPECT_NEAR(run.end(), threshold + 0.1 + 10, 1e-6);
        EXPECT_EQ(run["speculativeWins"], 1);
        EXPECT_NE(
            run.sentence(SparkRule::speculatable).find("; " + std::to_string(truth["min_finished"][which++].get<int>()) + " had"),
            std::string::npos);
    }
}

TEST(SparkRuns, ATaskThatIsLongForItsInputIsSparedSince34) {
    const std::string job =
        R"({"datasets": [{"name": "a", "bytes": "9 MB", "work": "126 Gflop", "weights": [2, 1, 1, 1, 1, 1, 1, 1]}]})";
    EXPECT_EQ(SparkRun("speculation=true,version=3.3,localityWait=0", kEightNodes, job)["speculativeTasks"], 1);
    const SparkRun run("speculation=true,version=3.4,localityWait=0", kEightNodes, job);
    EXPECT_EQ(run["speculativeTasks"], 0);
    EXPECT_EQ(run.of(SparkRule::efficient).size(), 1U);
}

TEST(SparkRuns, ALoneTaskIsCopiedOnlyByTheThreshold) {
    EXPECT_EQ(SparkRun("speculation=true", kEightNodes, oneStage(1, 100))["speculativeTasks"], 0);
    EXPECT_EQ(SparkRun("speculation=true,durationThreshold=60s", kEightNodes, oneStage(1, 100))["speculativeTasks"], 1);
}

TEST(SparkRuns, TheFourthFailureOfATaskAbortsItsJob) {
    const auto failing = [](int times) {
        return R"("failures": {"taskErrors": [{"chance": 1, "times": )" + std::to_string(times) + "}]}";
    };
    EXPECT_EQ(SparkRun("", kEightNodes, oneStage(1, 1), failing(3)).end(), 4);
    const SparkRun run("", kEightNodes, oneStage(1, 1), failing(4));
    EXPECT_EQ(run->outcome, Outcome::failed);
    EXPECT_EQ(run["failedTasks"], 4);
}

TEST(SparkRuns, ExclusionTakesTasksOffABadNode) {
    const std::string job = oneStage(4, 1, R"(, "places": ["n0"])"),
                      bad = R"("failures": {"taskErrors": [{"chance": 1, "nodes": "n0"}]})";
    EXPECT_EQ(SparkRun("localityWait=10s", "star[nodes=2]", job, bad)->outcome, Outcome::failed);
    EXPECT_EQ(SparkRun("localityWait=10s,excludeOnFailure=true", "star[nodes=2]", job, bad)["failedTasks"], 2);
    EXPECT_NE(SparkRun("excludeOnFailure=true", "star[nodes=1]", job, bad)->failure.english().find("excluded from every"),
              std::string::npos);
}

TEST(SparkRuns, ALostExecutorRipplesBackTwoStagesWithMissingPartitionsOnly) {
    const SparkRun run("killExecutor=n3,killAt=25s,executorRestart=1h", kEightNodes, kThreeSparkStages);
    EXPECT_EQ(run->outcome, Outcome::finished);
    EXPECT_EQ(run["recomputedPartitions"], run.law("lossTasks"));
    const SystemTotals totals = run.totals();
    for (const StageTotals& stage : totals.stages) EXPECT_EQ(stage.submissions, 2U);
    EXPECT_EQ(totals.stages[0].redone, 1U);
    EXPECT_EQ(totals.stages[1].redone, 1U);
    EXPECT_NEAR(run.end(), 30 + 0.2 + run.law("lossTime") + 10, 0.1);
}

// DAGSchedulerSuite: "shuffle files not lost when executor process lost with shuffle service".
TEST(SparkRuns, TheShuffleServiceOutlivesAnExecutorButNotItsNode) {
    const SparkRun run("killExecutor=n3,killAt=25s,shuffleService=true", kEightNodes, kThreeSparkStages);
    EXPECT_EQ(run["recomputedPartitions"], 0);
    EXPECT_EQ(run["fetchFailures"], 0);
    const SparkRun crash("shuffleService=true", kEightNodes, kThreeSparkStages,
                         R"("failures": {"crashes": [{"node": "n3", "at": 25, "repair": 1}]})");
    EXPECT_EQ(crash["recomputedPartitions"], 2);
    EXPECT_EQ(crash.of(SparkRule::fetchRetried).size(), 3U);
}

TEST(SparkRuns, AMapStageThatStillRunsRedoesLostOutputsWithoutANewAttempt) {
    const SparkRun run("killExecutor=n3,killAt=15s", "star[nodes=4]", kThreeSparkStages);
    EXPECT_EQ(run["recomputedPartitions"], 1);
    EXPECT_EQ(run["stageRetries"], 0);
}

TEST(SparkRuns, ASilentExecutorIsMissedAfterTheTimeoutAndItsTaskIsNotBlamed) {
    const SparkRun run("maxFailures=1", kEightNodes, oneStage(8, 10), R"("failures": {"crashes": [{"node": "n3", "at": 5}]})");
    EXPECT_EQ(run.end(), 5 + 120 + 10);
    EXPECT_EQ(run["lostExecutors"], 1);
}

// Files that vanish whenever their stage has made them again.
TEST(SparkRuns, FourFetchFailuresInARowAbortTheJob) {
    const std::string job =
        R"({"datasets": [{"name": "a", "partitions": 1, "bytes": "10 GB", "work": "1 Gflop", "generated": true, "places": ["n0"]},
        {"name": "b", "from": {"dataset": "a", "by": "shuffle"}, "places": ["n1"]}], "actions": [{"dataset": "b", "output": "discard"}]})";
    const std::string crashes = R"("failures": {"crashes": [{"node": "n0", "at": 5, "repair": 1, "repeat": 20}]})";
    const SparkRun run("", "star[nodes=2,bandwidth=1Gbps]", job, crashes);
    EXPECT_EQ(run->outcome, Outcome::failed);
    EXPECT_EQ(run.totals().stages[1].submissions, 4U);
    EXPECT_NE(run->failure.english().find("maxStageAttempts"), std::string::npos);
}

// Two jobs on eight partitions of 500 MB, which take 10 s each to make from a shuffle.
std::string twoJobs(const std::string& level, const std::string& second = "") {
    return R"({"datasets": [{"name": "a", "partitions": 8, "bytes": "8 MB", "generated": true},
        {"name": "b", "from": {"dataset": "a", "by": "shuffle"}, "fixedPartitions": true, "bytes": "4 GB", "work": "80 Gflop", "cache": ")" +
           level + R"("}],
        "actions": [{"name": "x", "dataset": "b", "output": "discard"}, {"dataset": "b", "output": "discard", "after": "x")" +
           second + "}]}";
}

TEST(SparkRuns, ALaterJobSkipsStagesAndReadsTheCache) {
    const SparkRun plain("", kEightNodes, twoJobs("none")), cached("", kEightNodes, twoJobs("memory"));
    EXPECT_EQ(plain["skippedStages"], 1);
    EXPECT_NEAR(plain.end(), 20, 0.1);
    EXPECT_NEAR(cached.end(), 10, 0.1);
    EXPECT_EQ(cached["cacheHits"], 8);
    EXPECT_EQ(cached["processLocal"], 8);
}

// DAGSchedulerSuite: "recursive shuffle failures" and "cached post-shuffle".
TEST(SparkRuns, OnlyWhatALostExecutorHadCachedIsMadeAgain) {
    const SparkRun run("killExecutor=n3,killAt=15s", kEightNodes, twoJobs("memory", R"(, "pause": 10)"));
    EXPECT_EQ(run["cacheHits"], 7);
    EXPECT_EQ(run.of(SparkRule::cacheRecomputed).size(), 1U);
    EXPECT_EQ(run.of(SparkRule::outputMissing).size(), 1U);
}

// (2 GiB - 300 MiB) x 0.6 hold two partitions of the four that each executor makes.
TEST(SparkRuns, WhatDoesNotFitIsRecomputedOrGoesToDisk) {
    const SparkRun memory("executorMemory=2GiB,localityWait=1min", "star[nodes=2,disk=100MBps]", twoJobs("memory"));
    EXPECT_EQ(memory["cacheHits"], 4);
    EXPECT_EQ(memory["recomputedPartitions"], 4);
    EXPECT_EQ(memory["evictedPartitions"], 0);
    const SparkRun disk("executorMemory=2GiB,localityWait=1min", "star[nodes=2,disk=100MBps]", twoJobs("memory-and-disk"));
    EXPECT_EQ(disk.of(SparkRule::diskHit).size(), 4U);
    EXPECT_EQ(disk["recomputedPartitions"], 0);
}

TEST(SparkRuns, AnotherDatasetEvictsTheLeastRecentlyUsed) {
    const SparkRun run("executorMemory=2GiB", "star[nodes=1]", R"({"datasets": [
        {"name": "a", "partitions": 2, "bytes": "1 GB", "generated": true, "cache": "memory"},
        {"name": "b", "partitions": 1, "bytes": "500 MB", "generated": true, "cache": "memory"}],
        "actions": [{"name": "x", "dataset": "a", "output": "discard"}, {"dataset": "b", "output": "discard", "after": "x"}]})");
    EXPECT_EQ(run["evictedPartitions"], 1);
    EXPECT_TRUE(run.sentence(SparkRule::evicted).starts_with("a[0] is dropped"));
}

TEST(SparkRuns, TasksSpillWhatTheirShareOfMemoryDoesNotHold) {
    const std::string platform = "star[nodes=1,cores=2,disk=1GBps]", job = R"("shuffle[maps=2,output=1GB]")";
    EXPECT_EQ(SparkRun("", platform, job)["spilledBytes"], 0);
    const double unified = (2048 - 300) * 1048576.0 * 0.6;
    EXPECT_NEAR(SparkRun("executorMemory=2GiB", platform, job)["spilledBytes"], unified, 1);
}

TEST(SparkRuns, AJoinWithACachedParentGoesToTheCache) {
    const SparkRun run("", "star[nodes=2]", R"({"datasets": [
        {"name": "links", "partitions": 2, "bytes": "2 MB", "work": "2 Gflop", "generated": true, "cache": "memory"},
        {"name": "ranks", "from": [{"dataset": "links", "by": "shuffle"}, "links"]}], "actions": [{"dataset": "ranks", "output": "discard"}]})");
    EXPECT_EQ(run["processLocal"], 2);
}

TEST(SparkRuns, ABroadcastReachesEachExecutorOnce) {
    const SparkRun run("", "star[nodes=4,cores=2]", R"("join[left=2GB,right=100MB,strategy=broadcast]")");
    EXPECT_NEAR(run["broadcastBytes"], 3e8, 1);
    EXPECT_EQ(run["shuffleReadBytes"], 0);
}

TEST(SparkRuns, AdaptiveExecutionMergesAndSplitsSince32) {
    const std::string small = R"("sort[bytes=160MB,reduces=200]")";
    EXPECT_EQ(SparkRun("version=3.1", kEightNodes, small).totals().stages[1].commits, 200U);
    EXPECT_EQ(SparkRun("version=3.2", kEightNodes, small).totals().stages[1].commits, 8U);
    const std::string skewed = R"("join[left=2GB,right=10MB,reduces=16,hot=0.5,replicas=1]")";
    const SparkRun whole("skewJoin=false", kEightNodes, skewed), split("", kEightNodes, skewed);
    EXPECT_GT(split["skewTasks"], 4);
    EXPECT_LT(split.end(), whole.end() * 0.75);
    EXPECT_NEAR(split["outputBytes"], whole["outputBytes"], 10);
}

TEST(SparkRuns, FairPoolsLetAShortJobPass) {
    const std::string job = R"({"datasets": [{"name": "a", "partitions": 80, "work": "80 Gflop", "bytes": 0, "generated": true},
        {"name": "b", "partitions": 12, "work": "12 Gflop", "bytes": 0, "generated": true}], "pools": [{"name": "quick", "weight": 3}],
        "actions": [{"dataset": "a", "output": "discard"}, {"dataset": "b", "output": "discard", "submit": 0.5, "pool": "quick"}]})";
    EXPECT_EQ(SparkRun("mode=fifo", kEightNodes, job).totals().jobs[1].ended, Time::fromSeconds(12));
    EXPECT_EQ(SparkRun("", kEightNodes, job).totals().jobs[1].ended, Time::fromSeconds(3));
}

std::vector<int> sizesAskedFor(const std::string& limits, int tasks, int cores = 1) {
    std::vector<int> sizes = SparkRun("", "star[nodes=24,cores=" + std::to_string(cores) + "]", oneStage(tasks, 1),
                                      R"("autoscaler": "spark[startup=30s,)" + limits + "]\"")
                                 .sizes();
    sizes.erase(std::is_sorted_until(sizes.begin(), sizes.end()), sizes.end());
    return sizes;
}

TEST(SparkRuns, DynamicAllocationDoublesItsRequests) {
    EXPECT_EQ(sizesAskedFor("min=1,max=10,initial=1", 1000), (std::vector{2, 4, 8, 10}));
    EXPECT_EQ(sizesAskedFor("min=0,max=10,initial=0", 5), (std::vector{1, 3, 5}));
    EXPECT_EQ(sizesAskedFor("min=0,initial=0", 20), (std::vector{1, 3, 7, 15, 20}));
    EXPECT_EQ(sizesAskedFor("min=0,initial=0,max=15,ratio=0.385", 20).back(), 8);
}

TEST(SparkRuns, DynamicAllocationKeepsExecutorsWithCachedData) {
    const auto leastOf = [](const std::string& level) {
        const std::string job =
            R"({"datasets": [{"name": "a", "partitions": 8, "bytes": "8 MB", "work": "80 Gflop", "generated": true, "cache": ")" +
            level +
            R"("}], "actions": [{"dataset": "a", "output": "discard"}, {"dataset": "a", "output": "discard", "submit": 200}]})";
        const std::vector<int> sizes = SparkRun("", kEightNodes, job, R"("autoscaler": "spark[min=5,initial=8]")").sizes();
        return sizes.empty() ? 8 : *std::min_element(sizes.begin(), sizes.end());
    };
    EXPECT_EQ(leastOf("none"), 5);
    EXPECT_EQ(leastOf("memory"), 8);
}

TEST(SparkRuns, DynamicAllocationKeepsExecutorsWithShuffleFilesEvenEmptyOnes) {
    const SparkRun run("", "star[nodes=20]", R"("shuffle[maps=20,reduces=1,output=0,work=100Gflop]")",
                       R"("autoscaler": "spark[min=5]")");
    EXPECT_EQ(run["recomputedPartitions"], 0);
    EXPECT_EQ(run.sizes().back(), 20);
}

TEST(SparkRuns, ARecordedStageTakesItsRecordedTimes) {
    const SparkRun run(
        "taskOverhead=1s", kEightNodes,
        R"({"datasets": [{"name": "a", "generated": true, "partitionBytes": [0, 0], "partitionWork": ["1 Gflop", "2 Gflop"],
        "recorded": {"delay": 1, "spacing": [0, 0.5], "start": [0.1, 0.2], "write": [0, 0.3]}}],
        "actions": [{"dataset": "a", "output": "discard", "recorded": {"firstTask": 1, "lastTask": 5}}]})");
    EXPECT_NEAR(run.end(), 4, 1e-9);
    EXPECT_NEAR(run["largestJobError"], 0.25, 1e-9);
}

}  // namespace
}  // namespace loom::test
