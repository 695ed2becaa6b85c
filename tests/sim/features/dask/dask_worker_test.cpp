// The workers of the system dask: memory, fetching, and what becomes of tasks and results when workers go.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>

#include "tests/sim/features/dask/dask_runs.h"

namespace loom::test {
namespace {

using nlohmann::json;
using testing::HasSubstr;

const std::string kOneWorker = "star[nodes=1,memory=1GB,disk=100MBps]";

// Tasks p0, p1, ... of a second make results of `bytes`. Each has a reader r0, r1, ... that waits for all of them.
std::string hoard(int count, double bytes) {
    json workload{{"tasks", {{{"id", "gate"}, {"work", 0}}}}};
    for (int i = 0; i < count; ++i) {
        const std::string maker = "p" + std::to_string(i), reader = "r" + std::to_string(i);
        workload["tasks"].push_back({{"id", maker}, {"work", 1e9}});
        workload["tasks"].push_back({{"id", reader}, {"work", 1e9}});
        workload["files"].push_back({{"id", maker + ".out"}, {"bytes", bytes}, {"producer", maker}, {"consumers", {reader}}});
        workload["edges"].push_back({{"from", maker}, {"to", "gate"}});
        workload["edges"].push_back({{"from", "gate"}, {"to", reader}});
    }
    return workload.dump();
}

// One task on each of `makers` makes `each` objects, which one task on each of `readers` reads.
std::string exchange(const std::vector<int>& makers, const std::vector<int>& readers, int each, double bytes) {
    json workload, names = json::array();
    const auto add = [&](const std::string& kind, int node) {
        workload["tasks"].push_back({{"id", kind + std::to_string(node)}, {"work", 0}, {"on", {"n" + std::to_string(node)}}});
        return kind + std::to_string(node);
    };
    for (const int node : readers) names.push_back(add("r", node));
    for (const int node : makers) {
        const std::string maker = add("p", node);
        for (int i = 0; i < each; ++i)
            workload["files"].push_back(
                {{"id", maker + "." + std::to_string(i)}, {"bytes", bytes}, {"producer", maker}, {"consumers", names}});
    }
    return workload.dump();
}

TEST(DaskMemory, ReleasesWhatNobodyNeeds) {
    const RunPtr run = daskRun("", kOneWorker, "chain[tasks=20,bytes=100MB]");
    EXPECT_EQ(systemFigure(*run, "peakStored"), 200e6);
    EXPECT_EQ(systemFigure(*run, "spillBytes"), 0);
}

TEST(DaskMemory, KeepsFinalResultsForTheClientOnlyIfAsked) {
    const std::string two = R"({"tasks": [{"id": "a", "work": 1e9}, {"id": "b", "work": 1e9}],
        "files": [{"id": "A", "bytes": 1e8, "producer": "a"}, {"id": "B", "bytes": 1e8, "producer": "b"}]})";
    EXPECT_EQ(systemFigure(*daskRun("", kOneWorker, two), "peakStored"), 2e8);
    EXPECT_EQ(systemFigure(*daskRun("persist=false", kOneWorker, two), "peakStored"), 1e8);
}

// Results 7 and 8 push out the two oldest. Each of these pushes out another when it is read back, as the input of the task before
// is not released yet. Those are written while their pushers are read.
TEST(DaskMemory, SpillsAboveTheTargetAndReadsBack) {
    const RunPtr run = daskRun(kAtOnce + ",spill=0,pause=0", kOneWorker, hoard(8, 100e6));
    EXPECT_EQ(daskFirstTime(*run, DaskRule::spillsResults), 7);
    EXPECT_THAT(daskSentence(*run, DaskRule::spillsResults), HasSubstr("700 MB, above the target of 600 MB"));
    EXPECT_EQ(systemFigure(*run, "spillBytes"), 400e6);
    EXPECT_EQ(systemFigure(*run, "unspillBytes"), 400e6);
    EXPECT_NEAR(daskSeconds(*run), 16 + 2 + 4, 1e-6);
}

TEST(DaskMemory, UnmanagedMemoryMakesItSpillSooner) {
    const RunPtr run = daskRun(kAtOnce + ",unmanaged=350MB", kOneWorker, hoard(5, 100e6));
    EXPECT_THAT(daskSentence(*run, DaskRule::spillsProcess), HasSubstr("750 MB, above 700 MB, and is to come down to 600 MB"));
    EXPECT_NEAR(daskFirstTime(*run, DaskRule::spillsProcess), 3.1, 1e-9);
    EXPECT_TRUE(daskRecords(*run, DaskRule::spillsResults).empty());
}

TEST(DaskMemory, PausesWhileATaskTakesTooMuch) {
    const RunPtr run =
        daskRun(kAtOnce, "star[nodes=1,cores=2,memory=1GB]",
                R"({"tasks": [{"id": "big", "work": 2.05e9, "memory": "850MB"}, {"id": "late", "work": 1e9, "release": 1}]})");
    EXPECT_EQ(systemFigure(*run, "pauses"), 1);
    EXPECT_NEAR(systemFigure(*run, "pausedSeconds"), 2, 1e-9);  // from the monitor's look at 0.1 s to that at 2.1 s
    EXPECT_NEAR(daskSeconds(*run), 3.1, 1e-9);
    EXPECT_THAT(daskSentence(*run, DaskRule::noWorker), HasSubstr("late waits"));
}

TEST(DaskMemory, SaysSoWhenItCanNeitherSpillNorGoOn) {
    const RunPtr run = daskRun("maxSpill=150MB", kOneWorker, hoard(20, 100e6));
    EXPECT_EQ(run->outcome, Outcome::stuck);
    EXPECT_THAT(run->failure, HasSubstr("1 are paused for lack of memory, such as n0 with 900 MB"));
    EXPECT_EQ(daskRecords(*run, DaskRule::spillFull).size(), 1U);
}

TEST(DaskMemory, ALeakEndsInARestartAndWhatWasLostIsMadeAgain) {
    const RunPtr run = daskRun(kAtOnce + ",leak=200MB,pause=0,restartTime=2s", kOneWorker,
                               R"({"tasks": [{"id": "a", "work": 1e9, "priority": 4}, {"id": "b", "work": 1e9, "priority": 3},
        {"id": "c", "work": 1e9, "priority": 2}, {"id": "d", "work": 1e9, "priority": 1}, {"id": "e", "work": 1e9, "memory": "200MB"}],
        "files": [{"id": "D", "bytes": 1, "producer": "d", "consumers": ["e"]}]})");
    EXPECT_EQ(systemFigure(*run, "restarts"), 1);
    EXPECT_THAT(daskSentence(*run, DaskRule::recomputed), HasSubstr("d runs again: D is needed"));
    EXPECT_NEAR(daskSeconds(*run), 4.1 + 2 + 2, 1e-9);
}

TEST(DaskMemory, ATaskThatKillsItsWorkersFailsAfterTheAllowedFailures) {
    const std::string greedy = R"({"tasks": [{"id": "greedy", "work": 1e9, "memory": "990MB"}]})";
    const RunPtr run = daskRun("", kOneWorker, greedy);
    EXPECT_EQ(systemFigure(*run, "restarts"), 4);
    EXPECT_THAT(run->failure, HasSubstr("KilledWorker: 4 workers died while task greedy"));
    EXPECT_EQ(systemFigure(*daskRun("allowedFailures=0", kOneWorker, greedy), "restarts"), 1);
    EXPECT_EQ(daskRun("terminate=0", kOneWorker, greedy)->outcome, Outcome::finished);
}

TEST(DaskMemory, DropsReplicasThatNoReaderNeeds) {
    const std::string workload = R"({"tasks": [{"id": "p", "work": 0, "on": ["n0"]}, {"id": "q", "work": 0, "on": ["n1"]},
        {"id": "r", "work": 5e9, "on": ["n2"]}], "files": [{"id": "P", "bytes": 1e6, "producer": "p", "consumers": ["q", "r"]}]})";
    const RunPtr run = daskRun("", "star[nodes=3]", workload);
    EXPECT_EQ(systemFigure(*run, "replicasDropped"), 2);
    EXPECT_EQ(daskFirstTime(*run, DaskRule::replicaDropped), 2);
    EXPECT_EQ(systemFigure(*daskRun("version=2022.8", "star[nodes=3]", workload), "replicasDropped"), 0);
}

const std::string kFourWorkers = "star[nodes=4,bandwidth=100MBps,latency=0]";

TEST(DaskFetching, PacksObjectsIntoMessagesOneAfterAnother) {
    const RunPtr run = daskRun("perTask=0,tell=0,hear=0,start=0,transfer=0.1s", kFourWorkers, exchange({0}, {1}, 6, 20e6));
    EXPECT_EQ(systemFigure(*run, "fetches"), 3);
    EXPECT_EQ(systemFigure(*run, "transferBytes"), 120e6);
    EXPECT_NEAR(daskSeconds(*run), 1.2 + 0.3, 1e-6);
    EXPECT_NEAR(systemFigure(*run, "transferSeconds"), 1.5, 1e-6);
}

TEST(DaskFetching, KeepsToItsLimitsOfMessagesAndBytes) {
    const std::string gather = exchange({0, 1, 2}, {3}, 1, 100e6);
    EXPECT_TRUE(daskRecords(*daskRun("", kFourWorkers, gather), DaskRule::throttled).empty());
    EXPECT_THAT(daskSentence(*daskRun("outgoing=2", kFourWorkers, gather), DaskRule::throttled),
                HasSubstr("200 MB are on their way"));
    EXPECT_THAT(daskSentence(*daskRun("memoryLimit=1GB", kFourWorkers, gather), DaskRule::throttled),
                HasSubstr("its limit is 100 MB (messages: 1,"));
}

// n1 is served until 1 s. At 1.05 s n2 is, and n3 has learnt that n1 has a copy.
TEST(DaskFetching, AsksABusyWorkerAgainLater) {
    const RunPtr run = daskRun(kAtOnce + ",incoming=1", kFourWorkers, exchange({0}, {1, 2, 3}, 1, 100e6));
    EXPECT_GE(systemFigure(*run, "busyAnswers"), 2);
    EXPECT_NEAR(daskSeconds(*run), 2.05, 1e-6);
}

TEST(DaskFetching, GoesOnAfterALinkWasCut) {
    const RunPtr run = daskRun("", kFourWorkers, exchange({0}, {1}, 1, 100e6),
                               R"({"failures": {"cuts": [{"link": "n0", "at": 0.5, "repair": 100}]}})");
    EXPECT_EQ(run->outcome, Outcome::finished);
    EXPECT_FALSE(daskRecords(*run, DaskRule::fetchBroke).empty());
    EXPECT_THAT(daskRun("", kFourWorkers, exchange({0}, {1}, 1, 100e6), R"({"failures": {"cuts": [{"link": "n0", "at": 0.5}]}})")
                    ->failure,
                HasSubstr("could not fetch from n0"));
}

const std::string kShortChain = "chain[tasks=4,work=1Gflop,bytes=1kB]";

TEST(DaskFailures, ALostWorkerCostsTheLineageOfWhatIsNeeded) {
    const std::string crash = R"({"failures": {"crashes": [{"node": "n0", "at": 3.5}]}})";
    const RunPtr run = daskRun(kAtOnce, "star[nodes=2]", kShortChain, crash);
    EXPECT_EQ(systemFigure(*run, "recomputed"), 3);
    EXPECT_EQ(daskSeconds(*run), 7.5);
    EXPECT_EQ(daskSeconds(*daskRun(kAtOnce + ",crashNotice=30s", "star[nodes=2]", kShortChain, crash)), 37.5);
}

TEST(DaskFailures, AWorkerThatStandsStillIsRemovedAfterItsTimeToLive) {
    const auto paused = [](const std::string& duration) {
        return daskSeconds(*daskRun(kAtOnce, "star[nodes=2]", kShortChain,
                                    R"({"failures": {"pauses": [{"node": "n0", "at": 0.5, "duration": )" + duration + "}]}}"));
    };
    EXPECT_EQ(paused("100"), 104);
    EXPECT_EQ(paused("1000"), 304.5);
}

TEST(DaskFailures, ALostDiskTakesWhatWasSpilled) {
    const RunPtr run = daskRun(kAtOnce + ",spill=0,pause=0", kOneWorker, hoard(8, 100e6),
                               R"({"failures": {"crashes": [{"disk": "n0", "at": 8.5, "repair": 0.001}]}})");
    EXPECT_EQ(systemFigure(*run, "recomputed"), 1);
    EXPECT_EQ(run->outcome, Outcome::finished);
}

TEST(DaskFailures, AnErrorFailsTheJobUnlessThereAreRetries) {
    const std::string error = R"({"failures": {"taskErrors": [{"chance": 1, "times": 1}]}})";
    EXPECT_THAT(daskRun("", "star[nodes=2]", kShortChain, error)->failure, HasSubstr("raised an error"));
    EXPECT_EQ(systemFigure(*daskRun("retries=1", "star[nodes=2]", kShortChain, error), "retries"), 4);
}

TEST(DaskFailures, AWorkerWithNoticeHandsItsResultsOver) {
    const RunPtr run = daskRun("", "star[nodes=3]", "anomaly[rows=40,columns=4,work=10Gflop,load-work=10Gflop]",
                               R"({"failures": {"spot": [{"nodes": "n1", "every": "5 min"}]}})");
    ASSERT_FALSE(daskRecords(*run, DaskRule::workerLeft).empty());
    EXPECT_FALSE(daskRecords(*run, DaskRule::handsOver).empty());
    EXPECT_EQ(systemFigure(*run, "recomputed"), 0);
}

TEST(DaskFailures, AnAdaptiveClusterGrowsFromNothing) {
    const RunPtr run =
        daskRun("", "star[nodes=8,cores=2]", "anomaly[rows=16,columns=4]", R"({"autoscaler": "dask[min=0,startup=3s]"})");
    EXPECT_EQ(run->outcome, Outcome::finished);
    EXPECT_GE(daskFirstTime(*run, DaskRule::joined), 3);
    EXPECT_GT(daskRecords(*run, DaskRule::joined).size(), 2U);
    EXPECT_EQ(systemFigure(*run, "recomputed"), 0);
}

}  // namespace
}  // namespace loom::test
