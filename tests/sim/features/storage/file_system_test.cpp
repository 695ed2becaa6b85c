// The file system without tasks: against closed forms, and by hand.
#include <algorithm>
#include <string>

#include "core/features/storage/storage_state.h"
#include "tests/sim/features/storage/stored_run.h"

namespace loom::test {
namespace {

std::string storeOf(const std::string& use, const std::string& files, const std::string& more = "") {
    return R"("storage": {"use": ")" + use + R"(", "files": [)" + files + "]" + more + "}";
}
std::string crashesUntil(const std::string& crashes, const std::string& until = "2 h") {
    return R"(, "until": ")" + until + R"(", "failures": {"crashes": [)" + crashes + "]}";
}
const std::string kManyBlocks = R"({"name": "f", "size": "10 MB", "count": 300})";

TEST(FileSystem, APipelineTakesOneBlockTimeAndAPacketAHop) {
    const StoredRun stored(R"("network": "max-min", "platform": "star[nodes=4,bandwidth=1Gbps,latency=100us]", )" +
                           storeOf("hdfs", R"({"name": "f", "size": "128 MiB", "at": 0, "from": "n0"})"));
    EXPECT_NEAR(stored.measure("meanWriteTime"), 134217728 / 125e6 + 2 * (65536 / 125e6 + 0.0002), 1e-8);
    EXPECT_EQ(stored.history.usedBytes, 3.0 * 134217728);
}

TEST(FileSystem, APipelineGoesOnWithoutANodeThatFails) {
    for (const char* node : {"n1", "n2"}) {
        const StoredRun stored(storedRacks(1, 3) + storeOf("hdfs", R"({"name": "f", "size": "100 MB", "at": 0, "from": "n0"})") +
                               crashesUntil(R"({"at": 0.5, "repair": 60, "node": ")" + std::string(node) + "\"}"));
        EXPECT_EQ(stored.history.writes, 1U);
        EXPECT_EQ(stored.history.repairedCopies, 1U);
        EXPECT_EQ(stored.history.usedBytes, 3e8);
    }
}

// 12 TB in blocks of 128 MiB among 99 nodes are 452 rounds; here a tenth of them.
TEST(FileSystem, ANodeIsDeadAfter630SecondsAndRepairedAtTheNameServersPace) {
    const StoredRun stored(R"("platform": "star[nodes=100]", )" +
                           storeOf("hdfs[rate=50MBps]", R"({"name": "f", "size": "1.2 TB", "from": "n0"})") +
                           crashesUntil(R"({"node": "n0", "at": 9})"));
    EXPECT_EQ(stored.measure("timeToDead"), 630);
    EXPECT_EQ(stored.history.repairedCopies, 8941U);
    EXPECT_NEAR(stored.history.repairSeconds, 8941 / (2 * 99 / 3.0), 6);
    EXPECT_EQ(stored.history.repairBytes, 1.2e12);
    EXPECT_EQ(storageAt(stored.layout(), *stored.run->trace, Time::fromSeconds(600)).underReplicated(), 8941U);
    for (const StorageRecovery& recovery : stored.history.recoveries) {
        EXPECT_EQ(recovery.lostOn, NodeId(0));
        EXPECT_EQ(recovery.lostAt.seconds(), 9);
    }
}

TEST(FileSystem, SlowStreamsBoundARepair) {
    const StoredRun stored(storedRacks(1, 11) +
                           storeOf("hdfs[rate=1MBps,block=10MB]", R"({"name": "f", "size": "10 GB", "from": "n0"})") +
                           crashesUntil(R"({"node": "n0", "at": 9})"));
    EXPECT_NEAR(stored.history.repairSeconds, 1e10 / (10 * 2 * 1e6), 30);
}

TEST(FileSystem, ANodeThatReturnsInTimeCostsNothingAndALateOneLeavesASurplus) {
    const std::string cluster = storedRacks(3, 3) + storeOf("hdfs", kManyBlocks);
    EXPECT_EQ(StoredRun(cluster + crashesUntil(R"({"node": "n0", "at": 1, "repair": 600})")).history.repairBytes, 0);
    const StoredRun late(cluster + crashesUntil(R"({"node": "n0", "at": 1, "repair": 1800})"));
    EXPECT_GT(late.history.repairedCopies, 0U);
    EXPECT_EQ(late.history.surplusCopies, late.history.repairedCopies);
    EXPECT_EQ(late.history.usedBytes, 9e9);
}

TEST(FileSystem, CopiesByRackOutliveARackAndRandomOnesDoNot) {
    const std::string failure = crashesUntil(R"({"rack": "rack0", "at": 1})");
    const StoredRun byRack(storedRacks(3, 4) + storeOf("hdfs", kManyBlocks) + failure);
    EXPECT_EQ(byRack.measure("dataLoss"), 0);
    EXPECT_EQ(byRack.history.usedBytes, 9e9);
    const StoredRun random(storedRacks(3, 4) + storeOf("hdfs[placement=random]", kManyBlocks) + failure);
    std::uint32_t within = 0;
    for (std::uint32_t block = 0; block < 300; ++block)
        within += std::ranges::max(random.layout().copiesAtStart(block)).value < 4 ? 1 : 0;
    EXPECT_GT(within, 0U);
    EXPECT_EQ(random.history.lostBlocks, within);
    EXPECT_EQ(random.history.lostFiles.size(), within);
}

TEST(FileSystem, ARackAndANodeLoseTheShareThatCountingGives) {
    const StoredRun stored(storedRacks(10, 10) + storeOf("hdfs", R"({"name": "f", "size": "1 MB", "count": 100000})") +
                           crashesUntil(R"({"rack": "rack0", "at": 1}, {"node": "n55", "at": 1})", "2 s"));
    EXPECT_NEAR(stored.measure("lostShare"), 1.0 / 900, 0.3 / 900);  // three standard errors
}

TEST(FileSystem, BlocksAtRiskAreRepairedFirst) {
    const StoredRun stored(storedRacks(1, 6) + storeOf("hdfs", kManyBlocks) +
                           crashesUntil(R"({"node": "n0", "at": 0}, {"node": "n1", "at": 0})"));
    const StorageState early = storageAt(stored.layout(), *stored.run->trace, Time::fromSeconds(680));
    EXPECT_GT(early.underReplicated(), 0U);
    for (std::uint32_t block = 0; block < 300; ++block) EXPECT_GE(early.copies().of(block).size(), 2U);
}

TEST(FileSystem, ACodeReadsSixUnitsForEachItRepairsAndReadsParityMeanwhile) {
    const StoredRun stored(storedRacks(5, 2) +
                           storeOf("hdfs[code=rs]", R"({"name": "f", "size": "60 MB", "count": 20})",
                                   R"(, "reads": [{"file": "f", "by": "n9", "at": 5}])") +
                           crashesUntil(R"({"node": "n0", "at": 1})"));
    EXPECT_GT(stored.history.repairedCopies, 0U);
    EXPECT_EQ(stored.history.repairBytes, stored.history.repairedCopies * 6e7);
    EXPECT_EQ(stored.history.usedBytes, 1.5 * 20 * 6e7);
    EXPECT_EQ(stored.history.reads, 20U);
    EXPECT_GT(stored.history.degradedReads, 0U);
}

TEST(FileSystem, AReadTakesTheClosestCopyAndTurnsToAnother) {
    const std::string cluster = storedRacks(2, 2) + storeOf("hdfs", R"({"name": "f", "size": "100 MB", "from": "n0"})",
                                                            R"(, "reads": [{"file": "f", "by": "n1"}])");
    EXPECT_EQ(StoredRun(cluster).measure("rackLocality"), 1);
    const StoredRun broken(cluster + crashesUntil(R"({"node": "n0", "at": 0.5})"));
    EXPECT_EQ(broken.history.remoteBytes, 1e8);
    EXPECT_NEAR(broken.history.readSeconds, 1.5, 1e-6);
}

TEST(FileSystem, ChecksumsFindWhatRotsAndWithoutThemItIsServed) {
    const auto rotting = [](const std::string& use) {
        return StoredRun(storedRacks(2, 3) +
                         storeOf(use, R"({"name": "f", "size": "1 MB", "count": 50})",
                                 R"(, "reads": [{"file": "f", "by": "n0", "at": "9 d"}])") +
                         R"(, "until": "10 d", "failures": {"corruption": [{"of": "disks", "every": "1 d"}]})");
    };
    const StoredRun checked = rotting("hdfs[scan=1h]"), blind = rotting("hdfs[checksums=false]");
    EXPECT_GT(checked.history.repairedCopies, 20U);
    EXPECT_EQ(checked.history.wrongReads + checked.history.lostBlocks, 0U);
    EXPECT_EQ(blind.history.repairedCopies, 0U);
    EXPECT_GT(blind.history.wrongReads, 0U);
}

TEST(FileSystem, AFailedDiskIsRepairedAtOnce) {
    const StoredRun stored(storedRacks(2, 3) + storeOf("hdfs", kManyBlocks) +
                           crashesUntil(R"({"disk": "n0", "at": 1})", "300 s"));
    EXPECT_EQ(stored.history.deadNodes, 0U);
    EXPECT_EQ(stored.history.usedBytes, 9e9);
}

TEST(FileSystem, NodesBehindAPartitionAreDeclaredDeadAndRejoin) {
    const StoredRun stored(
        storedRacks(3, 2) + storeOf("hdfs", kManyBlocks) +
        R"(, "until": "3 h", "failures": {"partitions": [{"groups": [["rack0"], ["*"]], "at": 1, "duration": "1 h"}]})");
    EXPECT_EQ(stored.history.deadNodes, 2U);
    EXPECT_EQ(stored.history.surplusCopies, stored.history.repairedCopies);
}

TEST(FileSystem, TheBalancerFillsNewNodes) {
    const std::string files = R"({"name": "f", "size": "10 MB", "count": 300, "on": "n0..n3"})";
    EXPECT_GE(StoredRun(storedRacks(1, 8) + storeOf("hdfs", files) + crashesUntil("")).history.skew, 2);
    const StoredRun balanced(storedRacks(1, 8) + storeOf("hdfs[balancer=true]", files) + crashesUntil(""));
    EXPECT_LE(balanced.history.skew, 1.1);
    EXPECT_EQ(balanced.history.usedBytes, 9e9);
    EXPECT_EQ(balanced.history.surplusCopies, 0U);
}

TEST(FileSystem, AWriteWaitsForTheStandbyAndFailsWithoutOne) {
    const auto withServers = [](const std::string& servers) {
        return StoredRun(
            storedRacks(1, 5) +
            storeOf("hdfs", R"({"name": "f", "size": 0, "at": 11, "from": "n4"})", R"(, "nameServers": )" + servers) +
            crashesUntil(R"({"node": "n0", "at": 10})"));
    };
    const StoredRun standby = withServers(R"(["n0", "n1"])");
    EXPECT_EQ(standby.history.nameServerDownSeconds, 30);
    EXPECT_EQ(standby.history.lastWrite.seconds(), 40);
    EXPECT_EQ(withServers(R"(["n0"])").run->failure, "node n4 cannot write file f: the name server is permanently down");
}

TEST(FileSystem, AFullOneFailsTheWrite) {
    const StoredRun stored(storedRacks(1, 3) +
                           storeOf("hdfs[capacity=1GB]", R"({"name": "f", "size": "2 GB", "at": 0, "from": "n0"})"));
    EXPECT_EQ(stored.run->failure, "node n0 cannot write file f: the file system is full");
}

TEST(FileSystem, RefusesWhatCannotBe) {
    const std::pair<std::string, std::string> cases[] = {
        {storeOf("hdfs", kManyBlocks), "needs the time at which it ends"},
        {storeOf("hdfs[code=rs]", kManyBlocks) + crashesUntil(""), "the code needs 9 data nodes, and there are 4"},
        {storeOf("hdfs[parity=2]", kManyBlocks), "add code=rs"},
        {storeOf("hdfs[placement=racks]", kManyBlocks), "'rack'"},
        {storeOf("hdfs[capacity=1MB]", kManyBlocks) + crashesUntil(""), "file f/0 does not fit"},
        {storeOf("hdfs[block=1]", R"({"name": "f", "size": "1 PB"})") + crashesUntil(""), "a larger 'block' makes fewer"},
        {storeOf("hdfs", R"({"name": "f", "size": 1, "at": 1})"), "needs the node that writes it"},
        {storeOf("hdfs", kManyBlocks, R"(, "reads": [{"file": "g", "by": "n0"}])"), "has no 'g'"},
        {storeOf("hdfs", kManyBlocks) + R"(, "autoscaler": "queue")", "name the nodes that keep them"},
    };
    for (const auto& [members, cause] : cases) {
        const Result<ScenarioPtr> scenario = storedScenario(storedRacks(2, 2) + members);
        ASSERT_FALSE(scenario.ok()) << members;
        EXPECT_NE(scenario.error().text().find(cause), std::string::npos) << scenario.error().text();
    }
}

TEST(FileSystem, TheCheckerMissesEveryKindOfRecordThatIsLeftOut) {
    const StoredRun stored(storedRacks(3, 2) + storeOf("hdfs[replicas=2]", kManyBlocks) +
                           crashesUntil(R"({"node": "n0", "at": 1}, {"node": "n2", "at": 1})"));
    const std::pair<RecordKind, std::uint16_t> omissions[] = {
        {RecordKind::blockChanged, blockExtra(BlockChange::lost, 0)},
        {RecordKind::blockChanged, blockExtra(BlockChange::repaired, 0)},
        {RecordKind::blockFlow, flowExtra(FlowCause::repair, FlowStep::ends, 0)},
        {RecordKind::storeChanged, 0}};
    for (const auto& [kind, extra] : omissions) {
        loom::Run forged = *stored.run;
        forged.trace = std::make_shared<Trace>();
        for (std::size_t i = 0; i < stored.run->trace->size(); ++i)
            if (const Record& record = (*stored.run->trace)[i]; record.kind != kind || record.extra != extra)
                forged.trace->append(record);
        EXPECT_FALSE(checkTrace(forged).empty()) << static_cast<int>(kind) << " " << extra;
    }
}

}  // namespace
}  // namespace loom::test
