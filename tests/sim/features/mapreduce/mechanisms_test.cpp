// Each mechanism of MapReduce, on a job small enough to work out.
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "core/features/mapreduce/sorted_runs.h"
#include "tests/sim/features/mapreduce/mapreduce_run.h"
#include "tests/support/trace_text.h"

namespace loom::test {
namespace {

using Rule = MapReduceRule;

constexpr const char* kFourNodes = "star[nodes=4,latency=0,bandwidth=100MBps]";
// Maps and reduces of 10 s, one of each on every node, and a shuffle of 3 s.
constexpr const char* kFourByFour = "shuffle[maps=4,output=400MB,work=10Gf]";

std::string crashAt(const std::string& node, int seconds, const std::string& more = "") {
    return "'failures': {'crashes': [{'node': '" + node + "', 'at': " + std::to_string(seconds) + more + "}]}";
}

TEST(MapReducePlacing, TheWholeJobTakesWhatItsFormulaSays) {
    const MapReduceRun run("version=ideal,jobStartup=5s,taskStartup=1s", kFourNodes, kFourByFour);
    EXPECT_NEAR(run.makespan(), 5 + 11 + 1 + 3 + 10, 1e-6);
    EXPECT_NEAR(run.law("makespan"), run.makespan(), 1e-6);
    EXPECT_DOUBLE_EQ(run["shuffleBytes"], 1.6e9);
    EXPECT_DOUBLE_EQ(run["networkShuffleBytes"], run.law("networkShuffleBytes"));
}

TEST(MapReducePlacing, SlotsLimitEachSide) {
    const MapReduceRun run("version=hadoop1,heartbeat=0", "star[nodes=2,cores=8]", "sort[maps=12,reduces=6]");
    EXPECT_EQ(run["peakMaps"], 4);
    EXPECT_EQ(run["peakReduces"], 4);
    EXPECT_EQ(run["mapWaves"], 3);
    EXPECT_EQ(run["reduceWaves"], 2);
    EXPECT_EQ(run.run->scenario->system->warnings.size(), 1U);
    EXPECT_EQ(run.sentenceOf(Rule::waitsForSlot), "map.4 waits for a slot: 8 tasks of its phase wait, and 0 slots are free.");
}

TEST(MapReducePlacing, ANodeGetsOneReduceAtEachOfItsHeartbeats) {
    const MapReduceRun run("version=ideal,heartbeat=4s", "star[nodes=2,cores=2]", "shuffle[maps=1,reduces=4,output=0,work=9Gf]");
    std::vector<double> begins;
    for (std::size_t i = 0; i < run.run->trace->size(); ++i)
        if (run.at(i).kind == RecordKind::computeBegin) begins.push_back(run.at(i).time.seconds());
    EXPECT_EQ(begins, (std::vector<double>{0, 10, 12, 14, 16}));
    EXPECT_EQ(
        MapReduceRun("version=ideal,heartbeat=4s,outOfBand=true", "star[nodes=1]", "shuffle[maps=2,reduces=1,output=0,work=9Gf]")
            .makespan(),
        27);
}

TEST(MapReducePlacing, AMapPrefersTheNodeOfItsSplitAndThenItsRack) {
    const std::string platform = "two-tier[racks=2,nodes=2]";
    const std::string job =
        "{'datasets': [{'name': 'map', 'bytes': '4 MB', 'partitions': 4, 'work': '4 Gflop', 'places': [['n2']]}]}";
    const MapReduceRun eager("version=ideal", platform, job);
    EXPECT_EQ(eager["dataLocalMaps"], 1);
    EXPECT_EQ(eager["rackLocalMaps"], 1);
    EXPECT_EQ(eager["offRackMaps"], 2);
    EXPECT_EQ(eager.at(eager.applied(Rule::rackLocal).at(0)).node(), NodeId(3));
    const MapReduceRun patient("version=ideal,localityWait=2s", platform, job);
    EXPECT_EQ(patient["dataLocalMaps"], 4);
    EXPECT_FALSE(patient.applied(Rule::waitsForLocality).empty());
    EXPECT_EQ(MapReduceRun("version=ideal,localityWait=0.2s", platform, job)["offRackMaps"], 2);
}

TEST(MapReducePlacing, WorkersJoinOneAfterTheOther) {
    const MapReduceRun run("version=ideal,workerRamp=30s", kFourNodes, "shuffle[maps=4,reduces=1,output=0,work=100Gf]");
    EXPECT_EQ(run["mapTime"], 130);
    EXPECT_FALSE(run.applied(Rule::waitsForWorkers).empty());
}

TEST(MapReducePlacing, SlowStartHidesTheShuffleBehindTheMaps) {
    const std::string platform = "star[nodes=4,cores=2,latency=0,bandwidth=100MBps]",
                      job = "shuffle[maps=16,reduces=4,output=400MB,work=10Gf]";
    const MapReduceRun late("version=ideal,mapSlots=1,reduceSlots=1", platform, job);
    const MapReduceRun early("version=ideal,mapSlots=1,reduceSlots=1,slowStart=0.25", platform, job);
    EXPECT_NEAR(late.makespan(), 40 + 12 + 10, 1e-6);
    EXPECT_NEAR(early.makespan(), 40 + 3 + 10, 1e-6);
    EXPECT_NEAR(early.law("makespan"), early.makespan(), 1e-6);
    EXPECT_NEAR(early.law("shuffleTime"), early["shuffleTime"], 1e-6);
    EXPECT_EQ(early.timeOf(Rule::reducesReleased), 10);
    EXPECT_EQ(early.sentenceOf(Rule::slowStart), "reduce.0 waits until 4 of the 16 maps are done (slow start).");
}

TEST(MapReducePlacing, ReducesTakeAtMostHalfTheCoresFromWaitingMaps) {
    const MapReduceRun run("version=ideal,slowStart=0", kFourNodes, "shuffle[maps=40,reduces=4,output=0,work=1Gf]");
    int reduces = 0, maps = 0;
    for (std::size_t i = 0; maps < 40; ++i)
        if (run.at(i).kind == RecordKind::computeBegin) ++(run.at(i).subject < 40 ? maps : reduces);
    EXPECT_EQ(reduces, 2);
    EXPECT_FALSE(run.applied(Rule::waitsForRampUp).empty());
}

TEST(MapReduceShuffle, FewCopiersAndTheirRateLimitAFetch) {
    const std::string job = "shuffle[maps=4,reduces=1,output=100MB]", platform = "full[nodes=4,latency=0,bandwidth=100MBps]";
    EXPECT_NEAR(MapReduceRun("version=ideal", platform, job).makespan(), 1, 1e-6);
    EXPECT_NEAR(MapReduceRun("version=ideal,parallelCopies=1", platform, job).makespan(), 3, 1e-6);
    EXPECT_NEAR(MapReduceRun("version=ideal,fetchRate=50MBps", platform, job).makespan(), 6, 1e-6);
    EXPECT_NEAR(MapReduceRun("version=ideal,compression=0.25", platform, job).makespan(), 0.25, 1e-6);
}

TEST(MapReduceShuffle, ACombinerShrinksItAndSkewIsMeasured) {
    const MapReduceRun run("version=ideal", kFourNodes,
                           "word-count[bytes=1GB,maps=4,selectivity=2,combiner=0.1,weights=5:1:1:1]");
    EXPECT_NEAR(run["shuffleBytes"], 2e8, 1);
    EXPECT_NEAR(run["combiningSeconds"], 10, 1e-6);
    EXPECT_DOUBLE_EQ(run["skew"], 2.5);
    EXPECT_EQ(run.sentenceOf(Rule::combined), "The combiner of map.0 leaves 50 MB of 500 MB.");
}

// Merger.merge of Hadoop, run by run.
double mergedOneByOne(std::multiset<double> runs, std::size_t factor) {
    double moved = 0;
    const std::size_t odd = (runs.size() - 1) % (factor - 1);
    for (std::size_t width = odd == 0 ? factor : odd + 1; runs.size() > factor; width = factor) {
        double size = 0;
        for (std::size_t i = 0; i < width; ++i) size += runs.extract(runs.begin()).value();
        runs.insert(size);
        moved += size;
    }
    return moved;
}

TEST(MapReduceSpills, IntermediateMergesAreThoseOfHadoop) {
    EXPECT_EQ(intermediateMergeBytes(40, 1, 0, 10), 34);  // merges of 4, 10, 10 and 10 runs leave ten
    for (const std::uint32_t factor : {2U, 3U, 10U}) {
        for (std::uint64_t count = 1; count < 150; ++count) {
            std::multiset<double> runs{3};
            for (std::uint64_t i = 0; i < count; ++i) runs.insert(8);
            ASSERT_EQ(intermediateMergeBytes(count, 8, 3, factor), mergedOneByOne(runs, factor)) << count << " by " << factor;
        }
    }
    EXPECT_GT(intermediateMergeBytes(1'000'000'000'000, 1, 0, 2), 3e13);
}

TEST(MapReduceSpills, AMapThatOverflowsItsBufferWritesItsOutputTwice) {
    const std::string platform = "star[nodes=1,disk=100MBps]", job = "shuffle[maps=1,output=400MB]";
    const MapReduceRun fits("version=ideal,sortBuffer=500MB", platform, job);
    EXPECT_EQ(fits["spilledBytes"], 4e8);
    EXPECT_NEAR(fits["mapTime"], 4, 1e-6);
    const MapReduceRun spills("version=ideal,sortBuffer=125MB", platform, job);
    EXPECT_EQ(spills["spilledBytes"], 8e8);
    EXPECT_NEAR(spills["mapTime"], 12, 1e-6);
    const MapReduceRun passes("version=ideal,sortBuffer=125MB,mergeFactor=2", platform, job);
    EXPECT_EQ(passes["spilledBytes"], 12e8);
    EXPECT_NEAR(passes["mapTime"], 20, 1e-6);
    EXPECT_NEAR(passes.law("mapTime"), 20, 1e-6);
}

TEST(MapReduceSpills, AReduceSpillsWhatItsHeapMayNotKeep) {
    const std::string platform = "star[nodes=1,disk=100MBps]", job = "shuffle[maps=1,output=400MB]";
    EXPECT_EQ(MapReduceRun("version=ideal,heap=1GB,reduceBuffer=0.5", platform, job)["spilledBytes"], 4e8);
    const MapReduceRun once("version=ideal,heap=1GB", platform, job);
    EXPECT_EQ(once["spilledBytes"], 8e8);
    EXPECT_NEAR(once["reduceTime"], 8, 1e-6);
    EXPECT_GT(MapReduceRun("version=ideal,heap=10MB", platform, job)["spilledBytes"], 11e8);
    EXPECT_NEAR(MapReduceRun("version=ideal,sortWork=5", "star[nodes=1]", "shuffle[maps=4,reduces=1,output=100MB]").makespan(), 4,
                1e-6);
}

TEST(MapReduceOutput, IsReplicatedAndWaitsForTheFileSystem) {
    const std::string job = "sort[bytes=400MB,maps=4,reduces=4,map-cost=0,reduce-cost=0,replicas=2]";
    const MapReduceRun free("version=ideal", "star[nodes=4]", job);
    EXPECT_EQ(free["outputBytes"] + free["replicaBytes"], 8e8);
    const MapReduceRun limited("version=ideal,fileSystemRate=100MBps", "star[nodes=4]", job);
    EXPECT_NEAR(limited["reduceTime"], 8, 0.1);
    EXPECT_EQ(limited.applied(Rule::waitsForFileSystem).size(), 3U);
}

TEST(MapReduceChains, EveryShuffleIsAJobThatReadsTheFilesOfTheLast) {
    const MapReduceRun run("version=ideal,jobStartup=7s,block=100MB", kFourNodes, "shuffle[maps=4,output=205MB,rounds=3]");
    EXPECT_EQ(run["jobs"], 3);
    EXPECT_EQ(run["maps"], 4 + 8 + 8);  // a part of 205 MB is two splits
    EXPECT_NEAR(run["inputBytes"], 2 * 820e6, 1);
    EXPECT_NEAR(run["outputBytes"] + run["replicaBytes"], 2 * 3 * 820e6, 1);
    EXPECT_GT(run.makespan(), 21);
}

TEST(MapReduceChains, IterationsReadTheirInputAnewAndCopyTheModelOnceANode) {
    const MapReduceRun run("version=ideal", "star[nodes=4,cores=2]", "iterate[bytes=1GB,maps=8,iterations=3,model=1MB]");
    EXPECT_EQ(run["jobs"], 3);
    EXPECT_NEAR(run["inputBytes"], 3e9, 1);
    EXPECT_EQ(run["broadcastBytes"], 2 * 4 * 1e6);
    EXPECT_NEAR(MapReduceRun("version=hadoop2", kFourNodes, "join[left=1GB,right=300MB,reduces=2]")["shuffleBytes"], 1.3e9, 1);
}

constexpr const char* kSlowReduce = "'failures': {'stragglers': [{'tasks': 'reduce.3', 'factor': 100, 'times': 1}]}";

TEST(MapReduceSpeculator, GooglesRuleCopiesAllThatRemain) {
    EXPECT_NEAR(MapReduceRun("version=ideal", kFourNodes, kFourByFour, kSlowReduce).makespan(), 1013, 1e-6);
    const MapReduceRun run("version=ideal,speculation=remaining,speculated=reduces", kFourNodes, kFourByFour, kSlowReduce);
    EXPECT_NEAR(run.timeOf(Rule::backupRemaining), 23, 1e-6);
    EXPECT_NEAR(run.makespan(), 36, 1e-6);
    EXPECT_EQ(run["backupWins"], 1);
    EXPECT_EQ(run["killedAttempts"], 1);
    EXPECT_EQ(
        MapReduceRun("version=ideal,speculation=true,speculated=maps", kFourNodes, kFourByFour, kSlowReduce)["launchedReduces"],
        4);
}

TEST(MapReduceSpeculator, HadoopOneWaitsAMinuteForAGap) {
    const MapReduceRun run("version=ideal,speculation=gap", kFourNodes, kFourByFour, kSlowReduce);
    EXPECT_EQ(run.timeOf(Rule::backupGap), 70);
    EXPECT_EQ(
        run.sentenceOf(Rule::backupGap),
        "reduce.3 gets a speculative attempt: after 60 s on n3 its progress is 0.686, at least 0.2 below the mean of 0.921.");
}

// At a progress of 2/3 the estimate of what is left is half the time so far; it must exceed the 13 s of the others.
TEST(MapReduceSpeculator, HadoopTwoComparesEstimates) {
    const MapReduceRun run("version=ideal,speculation=estimate", kFourNodes, kFourByFour, kSlowReduce);
    EXPECT_EQ(run.timeOf(Rule::backupEstimate), 37);
    EXPECT_NEAR(run.makespan(), 50, 1e-6);
}

TEST(MapReduceSpeculator, HadoopTwoLaunchesOneEveryFifteenSeconds) {
    const MapReduceRun run("version=ideal,speculation=estimate", "star[nodes=8]", "shuffle[maps=8,reduces=1,output=0,work=10Gf]",
                           "'failures': {'stragglers': [{'tasks': 'map.1', 'factor': 50, 'times': 1}, {'tasks': 'map.2', "
                           "'factor': 90, 'times': 1}]}");
    const std::vector<std::size_t> backups = run.applied(Rule::backupEstimate);
    ASSERT_EQ(backups.size(), 2U);
    EXPECT_EQ(run.at(backups[0]).subject, 2U);
    EXPECT_EQ((run.at(backups[1]).time - run.at(backups[0]).time).seconds(), 15);
}

TEST(MapReduceFailures, ALostOutputIsMadeAgainAndTakesTheCoreOfAReduce) {
    const MapReduceRun run("version=ideal,expiry=20s", kFourNodes, kFourByFour, crashAt("n1", 11));
    EXPECT_TRUE(run.finished());
    EXPECT_EQ(run.timeOf(Rule::lostWithNode), 31);
    EXPECT_EQ(run["mapsRunAgain"], 1);
    EXPECT_EQ(run.applied(Rule::preempted).size(), 1U);
    EXPECT_EQ(run["failedAttempts"], 0);
}

TEST(MapReduceFailures, FailedFetchesTellOfADeadNodeSooner) {
    const MapReduceRun run("version=ideal,expiry=600s,fetchFailures=3,speculation=estimate",
                           "star[nodes=4,cores=2,bandwidth=100MBps]", kFourByFour, crashAt("n1", 11));
    EXPECT_EQ(run.timeOf(Rule::lostByFetches), 11);
    EXPECT_LT(run.makespan(), 100);
}

TEST(MapReduceFailures, AnOutputThatAllHaveIsMadeAgainOnlyForANewAttempt) {
    const std::string disk = "'crashes': [{'disk': 'n1', 'at': 15, 'repair': 1}]";
    const MapReduceRun run("version=ideal", kFourNodes, kFourByFour, "'failures': {" + disk + "}");
    EXPECT_EQ(run.applied(Rule::lostUnneeded).size(), 1U);
    EXPECT_EQ(run["launchedMaps"], 4);
    const MapReduceRun again("version=ideal", kFourNodes, kFourByFour,
                             "'failures': {" + disk + ", 'taskErrors': [{'tasks': 'reduce.0', 'times': 1}]}");
    EXPECT_EQ(again.applied(Rule::neededAgain).size(), 1U);
    const MapReduceRun early("version=ideal", kFourNodes, kFourByFour,
                             "'failures': {'crashes': [{'disk': 'n1', 'at': 11, 'repair': 1}]}");
    EXPECT_EQ(early.timeOf(Rule::lostWithDisk), 11);
}

TEST(MapReduceFailures, FourFailuresOnFourNodesEndTheJobUnlessTheRecordIsSkipped) {
    const std::string bad = "'failures': {'taskErrors': [{'tasks': 'map.2', 'permanent': true}]}";
    const MapReduceRun run("version=ideal", kFourNodes, kFourByFour, bad);
    EXPECT_EQ(run.run->failure, "task map.2 has used up its 4 attempts; the last failed by an error of its own");
    std::set<NodeId> nodes;
    for (const std::size_t index : run.applied(Rule::attemptFailed)) nodes.insert(run.at(index).node());
    EXPECT_EQ(nodes.size(), 4U);
    const MapReduceRun skips("version=ideal,skipBadRecords=true", kFourNodes, kFourByFour, bad);
    EXPECT_TRUE(skips.finished());
    EXPECT_EQ(skips["failedAttempts"], 2);
    EXPECT_EQ(skips["skippedRecords"], 1);
}

TEST(MapReduceFailures, AJobShunsANodeOnWhichAllFails) {
    const MapReduceRun run("version=hadoop3", "star[nodes=5]", "sort[maps=60,reduces=2]",
                           "'failures': {'taskErrors': [{'nodes': 'n2', 'chance': 1}]}");
    EXPECT_TRUE(run.finished());
    EXPECT_EQ(run["blacklistedNodes"], 1);
    EXPECT_EQ(run["failedAttempts"], 3);
}

TEST(MapReduceFailures, AnInputWithoutAReplicaEndsTheJob) {
    const MapReduceRun run("version=ideal,jobStartup=5s", kFourNodes,
                           "{'datasets': [{'name': 'map', 'bytes': 1000, 'places': [['n2']]}]}", crashAt("n2", 1));
    EXPECT_EQ(run.run->failure,
              "task map.0 has used up its 4 attempts; the last failed since no replica of its input could be read");
}

TEST(MapReduceFailures, TheMasterEndsItsJobsOrStartsAnew) {
    EXPECT_EQ(MapReduceRun("version=ideal,master=n0", kFourNodes, kFourByFour, crashAt("n0", 15)).run->failure,
              "the master was lost with n0, and is not started again");
    const MapReduceRun run("version=ideal,master=n0,masterAttempts=2,expiry=30s", kFourNodes, kFourByFour, crashAt("n0", 15));
    EXPECT_TRUE(run.finished());
    EXPECT_EQ(run.applied(Rule::killedWithMaster).size(), 3U);
    EXPECT_EQ(run["launchedMaps"], 5);
}

TEST(MapReduceStorage, ABroadcastIsReadFromAnObjectStore) {
    EXPECT_TRUE(
        MapReduceRun("version=ideal", kFourNodes, "join[strategy=broadcast]", "'storage': {'use': 'object', 'outputs': 'all'}")
            .finished());
}

TEST(MapReduceFailures, APipelineGoesOnWithoutAPausedNodeThatIsTakenForDead) {
    const MapReduceRun run("version=ideal", "two-tier[racks=2,nodes=4,cores=2,disk=200MBps]", "sort[bytes=6GB]",
                           "'failures': {'pauses': [{'node': 'n1', 'at': 25, 'duration': 1000}]}");
    EXPECT_TRUE(run.finished());
    EXPECT_LT(run.makespan(), 100);
}

TEST(MapReduceStorage, WhatPassesTheStoreCountsAsInputAndOutput) {
    const MapReduceRun run("version=ideal", kFourNodes, "sort[bytes=1GB]", "'storage': {'use': 'hdfs', 'outputs': 'all'}");
    EXPECT_NEAR(run["inputBytes"], 1e9, 1);
    EXPECT_NEAR(run["outputBytes"], 1e9, 1);
}

TEST(MapReduceSettings, WhatCannotRunIsRefusedWithItsCause) {
    const auto refusal = [](const std::string& system, const std::string& workload) {
        try {
            scenarioFromKeys("'system': '" + system + "', 'platform': 'star', 'workload': '" + workload + "'");
        } catch (const std::invalid_argument& error) {
            return std::string(error.what());
        }
        return std::string();
    };
    EXPECT_NE(refusal("mapreduce[master=n9]", "sort").find("no node 'n9'"), std::string::npos);
    EXPECT_NE(refusal("mapreduce[heartbeat=1us]", "sort").find("at least 1 ms"), std::string::npos);
    EXPECT_NE(refusal("mapreduce[block=1kB]", "shuffle[output=1TB,rounds=2]").find("more than 4000000 tasks"), std::string::npos);
    EXPECT_NE(refusal("mapreduce", "chain"), "");
}

}  // namespace
}  // namespace loom::test
