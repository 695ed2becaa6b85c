// The object store in runs, under the checker, and on the bill.
#include <gtest/gtest.h>

#include <stdexcept>
#include <string>

#include "core/features/checker/checker.h"
#include "core/features/storage/object_event.h"
#include "core/features/storage/object_rules.h"
#include "core/features/storage/storage_layout.h"
#include "core/results/bill/bill.h"
#include "core/results/measures/measures.h"
#include "sim/session/session.h"

namespace loom {
namespace {

constexpr const char* kFastStar = R"("platform": "star[nodes=2,bandwidth=1GBps,latency=0,storage=true]")";

RunPtr objectRun(const std::string& keys) {
    const Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, )" + keys + "}", "objects.json");
    const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : Result<ScenarioPtr>(file.error());
    if (!scenario) throw std::runtime_error(scenario.error().text());
    RunControl control;
    RunPtr run = *simulate(*scenario, control);
    for (const Violation& violation : checkTrace(*run)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    return run;
}

double objectFigure(const RunPtr& run, const char* name) {
    const Result<MeasureValue> value = RunMeasures(*run).value(name);
    return value ? value->value : -1;
}

// Node n0 reads files of 100 MB, one at each of the times 0, 10, 20 ... s.
RunPtr readingInTurn(const std::string& store, const std::string& files, const std::string& more = "") {
    std::string reads;
    for (std::size_t i = 0; i < files.size(); ++i)
        reads += std::string(i > 0 ? "," : "") + R"({"by": "n0", "file": ")" + files[i] + R"(", "at": )" +
                 std::to_string(10 * i) + "}";
    return objectRun(kFastStar + more + R"(, "storage": {"use": "object[)" + store + R"(]", "reads": [)" + reads +
                     R"(], "files": [{"name": "a", "size": 1e8}, {"name": "b", "size": 1e8}, {"name": "c", "size": 1e8}]})");
}

TEST(ObjectStore, AReadTakesLatencyAndRate) {
    EXPECT_NEAR(objectFigure(readingInTurn("latency=100ms,rate=50MBps", "a"), "meanReadTime"), 2.1, 1e-6);
    const RunPtr parts = readingInTurn("latency=100ms,rate=50MBps,part=10MB,streams=4", "a");
    EXPECT_NEAR(objectFigure(parts, "meanReadTime"), 0.3 + 0.5, 1e-6);
    EXPECT_EQ(objectFigure(parts, "objectGets"), 10);
    EXPECT_NEAR(objectFigure(readingInTurn("latency=0,rate=0", "a"), "meanReadTime"), 0.1, 1e-6);  // the link
}

TEST(ObjectStore, RequestsBeyondTheLimitWait) {
    const RunPtr run = readingInTurn("latency=0,rate=0,part=1MB,gets=20", "a");
    EXPECT_NEAR(objectFigure(run, "meanReadTime"), (100 - 20) / 20.0 + 0.1, 1e-6);
    EXPECT_EQ(objectFigure(run, "objectsThrottled"), 1);
}

TEST(ObjectStore, ACacheEvictsByItsPolicyAndIsLostWithItsNode) {
    EXPECT_DOUBLE_EQ(objectFigure(readingInTurn("cache=200MB", "abaca"), "cacheHitRate"), 0.4);
    EXPECT_DOUBLE_EQ(objectFigure(readingInTurn("cache=200MB,eviction=fifo", "abaca"), "cacheHitRate"), 0.2);
    EXPECT_EQ(objectFigure(readingInTurn("cache=200MB", "abcabc"), "cacheEvictions"), 4);
    EXPECT_EQ(objectFigure(readingInTurn("cache=99MB", "aa"), "cacheHitRate"), 0);
    EXPECT_EQ(
        objectFigure(readingInTurn("cache=1GB", "aa", R"(, "failures": {"crashes": [{"node": "n0", "at": 5, "repair": 1}]})"),
                     "objectGets"),
        2);
}

TEST(ObjectStore, AnOutageHoldsRequestsAndCachesGoOn) {
    const std::string store = "latency=0,rate=100MBps,cache=1GB",
                      crash = R"(, "failures": {"crashes": [{"node": "storage", "at": )";
    EXPECT_NEAR(objectFigure(readingInTurn(store, "a", crash + R"(0.5, "repair": 5}]})"), "meanReadTime"), 6.5, 1e-6);
    EXPECT_TRUE(readingInTurn(store, "aa", crash + "5}]}")->complete());
    const RunPtr never = readingInTurn(store, "ab", crash + "5}]}");
    EXPECT_FALSE(never->complete());
    EXPECT_NE(never->failure.english().find("node storage of the object store is down"), std::string::npos) << never->failure;
}

// Three tasks in a row on one node read one input of 100 MB; the last writes 50 MB.
RunPtr sharingAnInput(const std::string& store, const std::string& more = "") {
    return objectRun(R"("platform": "star[nodes=1,bandwidth=1GBps,latency=0,storage=true]", "scheduler": "fifo", "workload": {
        "tasks": [{"id": "x", "work": 1e9}, {"id": "y", "work": 1e9}, {"id": "z", "work": 1e9}],
        "files": [{"id": "in", "bytes": 1e8, "consumers": ["x", "y", "z"]}, {"id": "out", "bytes": 5e7, "producer": "z"}]},
        "storage": {"use": "object[latency=0,rate=100MBps,)" +
                     store + R"(]", "outputs": "final"})" + more);
}

TEST(ObjectStore, TasksReadAgainUnlessTheirNodeCaches) {
    const RunPtr plain = sharingAnInput("cache=0"), cached = sharingAnInput("cache=1GB");
    EXPECT_EQ(objectFigure(plain, "objectGets"), 3);
    EXPECT_NEAR(objectFigure(plain, "lastWrite"), 6.5, 1e-6);
    EXPECT_EQ(objectFigure(cached, "objectGets"), 1);
    EXPECT_NEAR(objectFigure(cached, "lastWrite"), 4.5, 1e-6);
    EXPECT_EQ(objectFigure(cached, "objectBytes"), 1.5e8);
}

TEST(ObjectStore, TheBillHasRequestsAndWhatIsStored) {
    const RunPtr run =
        sharingAnInput("part=25MB,streams=1",
                       R"(, "prices": {"currency": "USD", "storage": {"perGigabyteMonth": 1, "perRequest": 0.5, "perPut": 7}})");
    const Bill bill = billOf(*run).value_or(Bill{});
    EXPECT_DOUBLE_EQ(bill.costOf(BillPart::requests), 12 * 0.5 + 2 * 7);
    EXPECT_NEAR(bill.quantityOf(BillPart::storage), 1e8 * 6.5, 1e3);  // the output is written as the run ends
}

TEST(ObjectStore, WorkflowsFinishThroughFailuresUnderEveryKindOfScheduler) {
    for (const char* scheduler : {"fifo", "heft", "work-stealing"})
        for (const char* storage :
             {R"("outputs": "final")", R"("outputs": "all", "through": true)", R"("on": "n0 n1", "outputs": "all")"})
            for (int seed = 1; seed <= 4; ++seed) {
                const RunPtr run = objectRun(
                    R"("platform": "star[nodes=4,cores=2,storage=true]", "workload": "cholesky[tiles=4]", "retry": {"attempts": 99},
                    "failures": {"random": [{"nodes": "*", "mttf": 8, "mttr": 0.5}], "crashes": [{"node": "storage", "at": 0.3, "repair": 1}]},
                    "copies": {"count": )" +
                    std::to_string(1 + seed % 2) + R"(}, "seed": )" + std::to_string(seed) + R"(, "scheduler": ")" + scheduler +
                    R"(", "storage": {"use": "object[sigma=1,latency=20ms,cache=20MB,attempts=99]", )" + storage + "}");
                EXPECT_TRUE(run->complete()) << scheduler << ", " << storage << ", seed " << seed << ": " << run->failure;
            }
}

TEST(ObjectStore, TheRulesNoticeForgedRecords) {
    const RunPtr run = readingInTurn("cache=100MB", "aab");
    const auto breaches = [&](const auto& forge) {
        ObjectRules rules(*run->scenario->part<StorageLayout>());
        int count = 0;
        for (std::size_t i = 0; i < run->trace->size(); ++i) {
            Record record = (*run->trace)[i];
            if (record.kind == RecordKind::objectRequest) forge(record, objectEventOf(record));
            count += rules.read(record).empty() ? 0 : 1;
        }
        return count;
    };
    EXPECT_EQ(breaches([](Record&, ObjectEvent) {}), 0);
    EXPECT_GT(breaches([](Record& record, ObjectEvent event) { record.subject += event == ObjectEvent::hit ? 1 : 0; }), 0);
    EXPECT_GT(breaches([](Record& record, ObjectEvent event) { record.b += event == ObjectEvent::get ? 1 : 0; }), 0);
    EXPECT_GT(breaches([](Record& record, ObjectEvent) { record.time += Time::fromSeconds(1); }), 0);
    EXPECT_GT(breaches([](Record& record, ObjectEvent event) {
                  record.kind = event == ObjectEvent::evicted ? RecordKind::control : record.kind;
              }),
              0);
}

}  // namespace
}  // namespace loom
