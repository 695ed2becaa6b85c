// Batteries, radios, handovers and departures against sums worked out from their definitions.
#include <gmock/gmock.h>

#include "core/base/rng.h"
#include "core/features/edge/edge_summary.h"
#include "core/files/runfile/run_file.h"
#include "core/model/platform/edge_device_spec.h"
#include "core/results/trace/metrics/link_use.h"
#include "tests/sim/features/edge/edge_runs.h"
#include "tests/support/environment.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace edge_devices_test {

// A request is uploaded in 0.8 s, computed at the edge in 0.25 s and downloaded in 1 ms. The sites are 0.2 s apart.
constexpr const char* kTwoSites = "fogs=2,devices=1,downlink=80Mbps,deviceLatency=0,fogLatency=0,metroLatency=0.1s";

RunPtr runWithDevices(const char* policy, const char* requests, const std::string& devices, const std::string& more = "") {
    return checkedEdgeRun(
        edgeScenario(policy, kTwoSites, requests, R"(, "edgeDevices": [{"on": "device0")" + devices + "}]" + more));
}

TEST(EdgeDevices, EnergyIsPowerTimesTime) {
    EXPECT_NEAR(edgeMetric(runWithDevices("offload-local", "devices=1,count=1", ""), "energyPerRequest"), 4 * 2.5, 1e-9);
    const DeviceJoules used = edgeSummaryOf(*runWithDevices("offload-nearest", "devices=1,count=1", "")).devices.at(0).used;
    EXPECT_NEAR(used.idle, 0.5 * 1.051, 1e-9);
    EXPECT_EQ(used.computing, 0);
    EXPECT_NEAR(used.radio, 1.2 * 0.8 + 1 * 0.001, 1e-9);
    EXPECT_NEAR(used.tail, 0.6 * (0.25 + 2), 1e-9);  // the download cuts the first tail short
}

// Of 18 J, the first request and the pause after it use 11.25 J. The rest lasts for 1.6875 s of the second request.
TEST(EdgeDevices, AnEmptyBatteryEndsTheRequestsOfItsDeviceOnly) {
    const RunPtr run = runWithDevices("offload-local", "devices=2,count=4,deadline=3s", R"(, "wattHours": 0.005)");
    EXPECT_EQ(run->outcome, Outcome::finished);
    EXPECT_NEAR(edgeMetric(run, "batteryLife"), 6.6875, 1e-8);
    EXPECT_EQ(edgeMetric(run, "emptyBatteries"), 1);
    EXPECT_EQ(edgeMetric(run, "missedDeadlines"), 3.0 / 8);
    EXPECT_NEAR(batteryLevelAt(batteryLevels(*run).at(0), Time::fromSeconds(2.25)), 0.5, 1e-9);
}

TEST(EdgeDevices, ADeviceThatLeavesOrCrashesPermanentlyLosesItsRequests) {
    const char* requests = "devices=2,count=4,deadline=3s";
    for (const RunPtr& run :
         {runWithDevices("offload-cloud", requests, R"(, "leaves": 10.5)"),
          runWithDevices("offload-cloud", requests, "", R"(, "failures": {"crashes": [{"node": "device0", "at": 10.5}]})")}) {
        EXPECT_EQ(run->outcome, Outcome::finished);
        EXPECT_EQ(edgeMetric(run, "missedDeadlines"), 2.0 / 8);
    }
}

TEST(EdgeDevices, AHandoverStallsTheUploadAndTheResultFollowsTheDevice) {
    const RunPtr run = runWithDevices("offload-nearest", "devices=1,count=2", R"(, "moves": [{"at": 0.4, "to": "site1"}])");
    EXPECT_EQ(nodeThatRan(run, "process_0_0"), "fog0");
    EXPECT_EQ(nodeThatRan(run, "process_0_1"), "fog1");
    EXPECT_THAT(edgeSummaryOf(*run).requestTimes,
                testing::ElementsAre(testing::DoubleNear(1.051, 1e-8), testing::DoubleNear(1.051 + 0.05 + 0.2, 1e-8)));
    const std::vector<LinkUse> uses = linkUse(*run);
    double betweenSites = 0;
    for (std::size_t l = 0; l < uses.size(); ++l)
        if (run->scenario->platform->link(LinkId(l)).name.starts_with("site")) betweenSites += uses[l].bytes;
    EXPECT_EQ(betweenSites, 2 * 10e3);
}

// 125 MB take a second at 1 Gbps, and share the server's link with the last 1.5 MB of the upload.
TEST(EdgeDevices, StateMigratesToTheNewSite) {
    const RunPtr run =
        runWithDevices("offload-nearest", "devices=1,count=2,state=125MB", R"(, "moves": [{"at": 3, "to": "site1"}])");
    EXPECT_NEAR(edgeMetric(run, "p99RequestTime"), 0.2 + 1 + 1.5 / 125 + 0.251, 1e-8);
}

TEST(EdgeDevices, RunsOfVersion18KeepDevicesOnTheirBill) {
    const Result<ScenarioPtr> now =
        edgeScenario("offload-local", "fogs=2", "count=1", R"(, "power": {"nodes": [{"idle": 1, "peak": 1}]})");
    ScenarioFile former = now.value()->file;
    former.modelRevision = ModelRevision::version18;
    EXPECT_NEAR(edgeMetric(checkedEdgeRun(now), "meanPower"), 4, 1e-9);
    EXPECT_NEAR(edgeMetric(checkedEdgeRun(resolveScenario(former)), "meanPower"), 4 + 8, 1e-9);
}

TEST(EdgeDevices, ASavedRunOpensWithItsDevices) {
    const RunPtr run = runWithDevices("offload-cut", "devices=2", R"(, "wattHours": 0.01, "dwell": 7)");
    const ScratchFolder folder;
    const std::string path = folder.path() / "edge.loom";
    ASSERT_TRUE(saveRun(*run, path).ok());
    const RunPtr loaded = loadRun(path).value();
    EXPECT_EQ(loaded->scenario->file.of<EdgeDeviceSpecs>(), run->scenario->file.of<EdgeDeviceSpecs>());
    for (const char* name : {"edgeDeviceEnergy", "handovers", "emptyBatteries", "meanRequestTime"}) {
        EXPECT_GT(edgeMetric(run, name), 0) << name;
        EXPECT_EQ(edgeMetric(loaded, name), edgeMetric(run, name)) << name;
    }
}

TEST(EdgeDevices, MistakesAreNamedWithTheirPlace) {
    for (const auto& [devices, error] :
         {std::pair(R"([{"on": "devise"}])", "edgeDevices[0].on"),
          {R"([{}, {"on": "device1"}])", "edgeDevices[1].on: earlier entries"},
          {R"([{"peakWatts": 0.1}])", "edgeDevices[0].peakWatts: must be at least"},
          {R"([{"dwell": 0.1}])", "edgeDevices[0].dwell: must be at least"},
          {R"([{"on": "cloud0", "dwell": 5}])", "'cloud0' has nowhere to go"},
          {R"([{"moves": [{"at": 1, "to": "site7"}]}])", "edgeDevices[0].moves[0].to: no site"},
          {R"([{"moves": [{"at": 2, "to": "site1"}, {"at": 1, "to": "site0"}]}])", "moves[1].at: must be later"},
          {R"([{}], "autoscaler": "hpa[nodes=device]")", "cannot manage the edge device"},
          {R"([{}], "system": "dask")", "edgeDevices: cannot be used with the system"}}) {
        const auto scenario = edgeScenario("heft", kTwoSites, "devices=2", std::string(R"(, "edgeDevices": )") + devices);
        ASSERT_FALSE(scenario.ok()) << devices;
        EXPECT_THAT(scenario.error().text(), testing::HasSubstr(error));
    }
}

// The outage begins during the first upload, and ends between the second request and the third, or never.
TEST(EdgeDevices, ADeviceThatIsCutOffComputesLocally) {
    const std::string partition = R"(, "failures": {"partitions": [{"groups": [["device0"], ["*"]], "at": 0.5)";
    const std::string cut = R"(, "failures": {"cuts": [{"link": "device0", "at": 0.5)";
    for (const char* policy : {"offload-nearest", "offload-fastest", "offload-cut"})
        for (const auto& [outage, end] : {std::pair(partition, R"(, "duration": 8}]})"), {cut, R"(, "repair": 8}]})"}}) {
            SCOPED_TRACE(policy + outage);
            const RunPtr healed = runWithDevices(policy, "devices=1,count=3", "", outage + end);
            EXPECT_NEAR(edgeMetric(healed, "meanRequestTime"), (0.5 + 2.5 + 2.5 + 1.051) / 3, 1e-8);
            const RunPtr lasting = runWithDevices(policy, "devices=1,count=3", "", outage + "}]}");
            EXPECT_NEAR(edgeMetric(lasting, "meanRequestTime"), (0.5 + 3 * 2.5) / 3, 1e-8);
        }
    EXPECT_EQ(edgeMetric(runWithDevices("offload-cloud", "devices=1,count=3", "", cut + R"(, "repair": 8}]})"), "offloadedShare"),
              1);
    EXPECT_EQ(edgeMetric(runWithDevices("offload-nearest", "devices=1,count=50", R"(, "dwell": 0.7)"), "offloadedShare"), 1);
}

Result<ScenarioPtr> randomEdgeScenario(std::uint64_t seed) {
    RandomStream random(seed, Purpose::test, 1);
    const auto pick = [&](std::initializer_list<const char*> texts) {
        return std::string(texts.begin()[random.below(texts.size())]);
    };
    std::string more = ", \"seed\": " + std::to_string(seed) + R"(, "edgeDevices": [{"on": "device0"}, {"wattHours": )";
    more += exactNumber(random.uniform(0.0001, 0.006));
    more += pick({"", R"(, "dwell": 1.5)", R"(, "dwell": 2, "handover": 0)"});
    more += pick({"}]", R"(, "meanStay": 6}])"});
    more += pick({"", R"(, "network": "max-min")"});
    more += pick(
        {"", R"(, "failures": {"random": [{"nodes": "*", "mttf": 20, "mttr": 1}]})",
         R"(, "failures": {"partitions": [{"groups": [["device0", "device2", "fog1"], ["*"]], "duration": 1, "every": 2.5}]})",
         R"(, "failures": {"crashes": [{"node": "fog0", "at": 1}, {"node": "device2", "at": 2}]})"});
    more += pick({"", R"(, "viewDelay": 0.2)", R"(, "compute": "sharing")", R"(, "giveUp": "late")", R"(, "fetch": "ahead")",
                  R"(, "secondAttempts": {"after": 1.1}, "information": "noisy")",
                  R"(, "additions": [{"name": "more", "at": 5, "workload": "requests[devices=4,count=1]"}])"});
    const std::string scheduler = pick({"offload-local", "offload-cloud", "offload-nearest", "offload-fastest[energy=1]",
                                        "offload-cut", "heft", "fifo", "dask"});
    const std::string requests = "devices=4,count=4,gap=2s,gaps=exponential,deadline=4s" + pick({"", ",keep=0.2", ",state=1MB"});
    Result<ScenarioPtr> scenario = edgeScenario(scheduler, "fogs=2,devices=2,fogCores=1,cloudCores=2", requests, more);
    if (!scenario || !(*scenario)->file.additions.empty() || random.below(4) > 0) return scenario;
    ScenarioFile file = (*scenario)->file;
    for (const char* name : {"a", "b"}) {
        file.workloads.emplace_back().name = name;
        file.workloads.back().workload = file.workload;
    }
    file.workload = InlineWorkload();
    return resolveScenario(file);
}

TEST(EdgeDevices, RandomRunsFinishAndNoBatteryGivesMoreThanItHolds) {
    std::size_t emptied = 0;
    for (std::uint64_t seed = 0; seed < numberFrom("LOOM_EDGE_SEEDS", 300) && !HasFailure(); ++seed) {
        const Result<ScenarioPtr> scenario = randomEdgeScenario(seed);
        ASSERT_TRUE(scenario.ok()) << scenario.error().text();
        SCOPED_TRACE(formatScenario((*scenario)->file));
        const RunPtr run = checkedEdgeRun(scenario);
        EXPECT_EQ(run->outcome, Outcome::finished) << run->failure.english();
        const double capacity = (*scenario)->file.of<EdgeDeviceSpecs>()[1].power.wattHours * 3600;
        for (const DeviceSummary& device : edgeSummaryOf(*run).devices) {
            if (!device.charge) continue;
            EXPECT_LE(device.used.total(), capacity + 1e-7);
            if (device.gone != Reason::batteryEmpty) continue;
            EXPECT_NEAR(device.used.total(), capacity, 1e-7);
            ++emptied;
        }
    }
    EXPECT_GT(emptied, 0U);
}

}  // namespace edge_devices_test
}  // namespace loom::test
