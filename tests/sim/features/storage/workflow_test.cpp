// Workflows whose inputs and outputs are stored.
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <string>

#include "core/features/storage/storage.h"
#include "tests/core/scenario/any_storage.h"
#include "tests/sim/features/storage/stored_run.h"
#include "tests/support/random_scenario.h"
#include "tests/support/random_shapes.h"

namespace loom::test {
namespace {

// a on n0 makes x in 10 s; b on n3 reads it from 100 s on, and makes y.
std::string storedPair(const std::string& storage, const std::string& crashes, const std::string& scheduler = "fifo") {
    return storedRacks(2, 2) + R"("scheduler": ")" + scheduler + R"(", "workload": {
        "tasks": [{"id": "a", "work": "10 Gf", "on": ["n0", "n1"]}, {"id": "b", "work": "10 Gf", "on": ["n3"], "release": 100}],
        "files": [{"id": "x", "bytes": "100 MB", "producer": "a", "consumers": ["b"]}, {"id": "y", "bytes": "100 MB", "producer": "b"}]},
        "storage": )" +
           storage + R"(, "failures": {"crashes": [)" + crashes + "]}";
}

std::string storedMaps(const std::string& scheduler, const std::string& storage) {
    std::string tasks, files;
    for (int i = 0; i < 48; ++i) {
        const std::string number = std::to_string(i), comma = i > 0 ? "," : "";
        tasks.append(comma).append(R"({"work": "10 Gf", "id": "t)").append(number).append("\"}");
        files.append(comma)
            .append(R"({"bytes": "100 MB", "id": "in)")
            .append(number)
            .append(R"(", "consumers": ["t)")
            .append(number)
            .append("\"]}");
    }
    return storedRacks(3, 4) + R"("scheduler": ")" + scheduler + R"(", "storage": ")" + storage +
           R"(", "workload": {"tasks": [)" + tasks + R"(], "files": [)" + files + "]}";
}

TEST(StoredWorkflow, AStoredOutputOutlivesItsNodeAndLineageIsTheFallback) {
    const std::string crash = R"({"node": "n0", "at": 50})";
    EXPECT_EQ(StoredRun(storedPair(R"("hdfs")", crash)).run->totals.commits, 3U);
    EXPECT_EQ(StoredRun(storedPair(R"({"use": "hdfs", "outputs": "all"})", crash)).run->totals.commits, 2U);
    const StoredRun single(storedPair(R"({"use": "hdfs[replicas=1]", "outputs": "all"})", crash));
    EXPECT_EQ(single.run->totals.commits, 3U);
    ASSERT_EQ(single.history.lostFiles.size(), 1U);
    EXPECT_TRUE(single.history.lostFiles[0].madeAgain);
}

TEST(StoredWorkflow, TheRunWaitsForItsResultsAndMakesAgainWhatWasNotWritten) {
    const std::string storage = R"({"use": "hdfs", "outputs": "final"})";
    const StoredRun calm(storedPair(storage, ""));
    EXPECT_NEAR(calm.run->trace->end().seconds() - calm.measure("makespan"), 1, 0.01);
    const StoredRun cut(storedPair(storage, R"({"node": "n3", "at": 111.5, "repair": 5})"));
    EXPECT_EQ(cut.run->totals.commits, 3U);
    EXPECT_EQ(cut.history.writes, 1U);
}

TEST(StoredWorkflow, AGraphNeedsItsSchedulerUntilItsResultsAreStored) {
    const StoredRun stored(storedRacks(1, 3) + R"("scheduler": {"use": "fifo", "on": "n0", "takeover": 5},
        "workload": {"tasks": [{"id": "a", "work": "10 Gf"}], "files": [{"id": "y", "bytes": "1 GB", "producer": "a"}]},
        "storage": {"use": "hdfs", "outputs": "final"}, "failures": {"crashes": [{"node": "n0", "at": 12}]})");
    EXPECT_EQ(stored.run->outcome, Outcome::finished) << stored.run->failure;
    EXPECT_NEAR(stored.measure("makespan"), 12 + 5 + 10, 0.01);
}

TEST(StoredWorkflow, AFalseAlarmEndsTheReadOfItsNode) {
    // The read would be through at 10 s, while n1 is held for dead.
    const StoredRun stored(storedRacks(1, 2) + R"("scheduler": "fifo", "storage": {"use": "hdfs[replicas=1]", "on": "n0"},
        "detection": {"use": "heartbeat[interval=1s,timeout=3s]", "on": "n0"},
        "failures": {"messages": [{"from": "detection.n1", "loss": 1, "at": 2, "duration": 15}]},
        "workload": {"tasks": [{"id": "a", "work": "10 Gf", "on": ["n1"]}], "files": [{"id": "x", "bytes": "1 GB", "consumers": ["a"]}]})");
    EXPECT_EQ(stored.run->outcome, Outcome::finished) << stored.run->failure;
    EXPECT_EQ(stored.run->totals.transfers, 1U);
}

TEST(StoredWorkflow, OneOfSeveralWorkloadsReadsAtOnce) {
    const StoredRun stored(storedRacks(1, 2) + R"("scheduler": "fifo", "storage": {"use": "hdfs[replicas=1]", "on": "n0"},
        "workloads": [{"name": "w", "workload": {"tasks": [{"id": "a", "work": "10 Gf", "on": ["n1"]}],
                                                 "files": [{"id": "x", "bytes": "100 MB", "consumers": ["a"]}]}}])");
    EXPECT_EQ(stored.run->outcome, Outcome::finished) << stored.run->failure;
    EXPECT_NEAR(stored.measure("makespan"), 1 + 10, 1e-6);
}

TEST(StoredWorkflow, ThroughTheStoreAConsumerWaitsForTheWrite) {
    const StoredRun stored(storedPair(R"({"use": "hdfs", "outputs": "all", "through": true})", "", "heft"));
    EXPECT_EQ(stored.history.reads, 1U);
    EXPECT_EQ(stored.history.writes, 2U);
    EXPECT_EQ(stored.measure("locality"), 1);
}

TEST(StoredWorkflow, SchedulersSeeWhereInputsLie) {
    const double blind = StoredRun(storedMaps("fifo", "hdfs")).measure("locality");
    EXPECT_LT(blind, 0.5);
    for (const char* scheduler : {"heft", "hadoop"})
        EXPECT_GT(StoredRun(storedMaps(scheduler, "hdfs")).measure("locality"), blind) << scheduler;
}

TEST(StoredWorkflow, ALostInputFailsTheRunByNameAndOneThatIsAwayIsWaitedFor) {
    for (const char* scheduler : {"fifo", "heft", "dask"}) {
        const std::string maps = storedMaps(scheduler, "hdfs[replicas=1]");
        const StoredRun lost(maps + R"(, "failures": {"crashes": [{"rack": "rack0", "at": 0.1}]})");
        EXPECT_EQ(lost.run->outcome, Outcome::failed) << scheduler;
        EXPECT_TRUE(lost.run->failure.english().starts_with("input file in")) << lost.run->failure;
        const StoredRun away(maps + R"(, "failures": {"crashes": [{"rack": "rack0", "at": 0.1, "repair": 500}]})");
        EXPECT_EQ(away.run->outcome, Outcome::finished) << away.run->failure;
        EXPECT_GT(away.measure("makespan"), 500);
    }
}

RC_GTEST_PROP(StoredWorkflow, TheKeyIsWrittenAsItIsRead, ()) {
    ScenarioFile file;
    file.of<Storage>() = anyStorage();
    const Result<ScenarioFile> back = parseScenario(formatScenario(file), "");
    RC_ASSERT(back.ok());
    RC_ASSERT(back->of<Storage>() == file.of<Storage>());
}

void addRandomStore(ScenarioFile& file, const Scenario& plain, std::uint64_t seed) {
    RandomStream random(seed, Purpose::test, 25);
    const auto oneOf = [&](std::initializer_list<const char*> words) {
        return std::string(*(words.begin() + random.below(words.size())));
    };
    const std::vector<NodeId> nodes = plain.estimator().workers();
    const auto anyNode = [&] { return plain.platform->node(nodes[random.below(nodes.size())]).name; };
    double largest = 1e3;
    for (std::size_t d = 0; d < plain.graph->dataCount(); ++d) largest = std::max(largest, plain.graph->dataBytes(DataId(d)));
    const std::string redundancy =
        nodes.size() >= 3 && random.below(3) == 0 ? "code=rs,data=2,parity=1" : "replicas=" + oneOf({"1", "2", "3"});
    Storage& store = file.of<Storage>();
    store.use = *parseSpec("hdfs[" + redundancy + ",placement=" + oneOf({"rack", "rack", "random", "spread"}) +
                           ",dead=" + oneOf({"0", "2", "630"}) + ",interval=0.5,stale=1,retry=5,failover=2,scan=20,crash=" +
                           oneOf({"keeps", "keeps", "wipes"}) + ",balancer=" + oneOf({"true", "false"}) +
                           ",checksums=" + oneOf({"true", "false"}) + ",block=" + std::to_string(largest / 2.5) + "]");
    store.inputs = !file.disks.inputsOnDisk;
    store.outputs = static_cast<StoredOutputs>(random.below(3));
    store.through = store.outputs == StoredOutputs::all && random.below(2) == 0;
    store.files = {{"old", largest, 3}, {"new", largest, 2, Time::fromSeconds(random.uniform(0, 5)), anyNode()}};
    store.reads = {{"old", anyNode(), Time::fromSeconds(random.uniform(0, 20))}};
    if (random.below(3) == 0) store.nameServers = {anyNode()};
    for (std::uint64_t i = random.below(4); i > 0; --i)
        file.failures.crashes.push_back(
            {anyNode(), Time::fromSeconds(random.uniform(0, 30)), Time::fromSeconds(random.uniform(0.1, 30))});
    if (file.failures.random.empty() && file.failures.randomCuts.empty() && file.programs.empty() && random.below(2) == 0)
        file.until = Time::fromSeconds(800);
}

// LOOM_STORAGE_SEEDS tries more.
TEST(StoredWorkflow, RandomScenariosEndSatisfyTheCheckerAndAreTheSameAgain) {
    const char* asked = std::getenv("LOOM_STORAGE_SEEDS");
    for (std::uint64_t seed = 1, last = asked != nullptr ? std::stoull(asked) : 150; seed <= last && !HasFailure(); ++seed) {
        const Result<ScenarioPtr> plain = seed % 2 == 0 ? randomShapes(seed) : resolveScenario(randomScenario(seed));
        ASSERT_TRUE(plain.ok());
        ScenarioFile file = (*plain)->file;
        addRandomStore(file, **plain, seed);
        SCOPED_TRACE("seed " + std::to_string(seed) + "\n" + formatScenario(file));
        const Result<ScenarioPtr> scenario = resolveScenario(file);
        ASSERT_TRUE(scenario.ok()) << scenario.error().text();
        RunControl control, again;
        const RunPtr run = *simulate(*scenario, control);
        EXPECT_NE(run->outcome, Outcome::stuck) << run->failure;
        for (const Violation& violation : checkTrace(*run, 3)) ADD_FAILURE() << violation.rule << ": " << violation.text;
        EXPECT_EQ(fingerprint(*(*simulate(*scenario, again))->trace), fingerprint(*run->trace));
    }
}

}  // namespace
}  // namespace loom::test
