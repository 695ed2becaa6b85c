// The offloading policies against formulas, queueing theory and exhaustive search.
#include <algorithm>

#include "core/base/rng.h"
#include "core/features/edge/minimum_cut.h"
#include "core/features/edge/offload_outlook.h"
#include "core/model/laws/queueing.h"
#include "core/schedule/decision_messages.h"
#include "sim/analysis/explain/reasons.h"
#include "tests/sim/features/edge/edge_runs.h"

namespace loom::test {
namespace offloading_test {

// 2 and 20 Gflop/s, 2.5 MB/s up, 10 MB/s down and a round trip of 20 ms. The cloud is a second farther in each direction.
constexpr const char* kOneSite = "fogs=1,devices=1,downlink=80Mbps,deviceLatency=10ms,fogLatency=0,metroLatency=1s";

// 5 Gflop with 2 MB in and 10 kB out take 2.5 s on the device, and 0.8 + 0.02 + 0.25 + 0.001 s at the edge.
TEST(Offloading, ALoneRequestTakesWhatTheFormulaSays) {
    const RunPtr local = checkedEdgeRun(edgeScenario("offload-local", kOneSite, "devices=1,count=1"));
    const RunPtr remote = checkedEdgeRun(edgeScenario("offload-nearest", kOneSite, "devices=1,count=1"));
    EXPECT_NEAR(edgeMetric(local, "meanRequestTime"), 2.5, 1e-9);
    EXPECT_NEAR(edgeMetric(remote, "meanRequestTime"), 1.071, 1e-9);
    const OffloadOutlook outlook = offloadOutlook(*remote->scenario).value_or(OffloadOutlook());
    ASSERT_EQ(outlook.servers.size(), 2U);
    EXPECT_NEAR(outlook.servers[0].formula.remote(outlook.work), 1.071, 1e-12);
    EXPECT_NEAR(outlook.servers[0].formula.breakEven(), 1824444444.44, 0.01);
}

TEST(Offloading, PoliciesChangeSidesAtTheBreakEvenWork) {
    for (const char* policy : {"offload-fastest", "offload-cut"})
        for (const auto& [work, node] : {std::pair("1824440000", "device0"), std::pair("1824450000", "fog0")}) {
            const RunPtr run = checkedEdgeRun(edgeScenario(policy, kOneSite, std::string("devices=1,count=1,work=") + work));
            EXPECT_EQ(nodeThatRan(run, "process_0_0"), node) << policy;
        }
}

TEST(Offloading, ADecisionShowsTheEstimatesThatWereCompared) {
    for (const char* policy : {"offload-fastest", "offload-cut"}) {
        RunControl control;
        const ScenarioPtr scenario = edgeScenario(policy, kOneSite, "devices=1,count=1").value();
        const Decision decision = explainScenario(scenario, TaskId(1), control).value().reasons.decisions.at(0).decision;
        ASSERT_NE(runnerUp(decision), nullptr);
        EXPECT_NEAR(chosenOf(decision)->score, 1.071, 1e-9);
        EXPECT_NEAR(runnerUp(decision)->score, 2.5, 1e-9);
    }
}

// Offloading saves 0.07 s and 0.35 J of computing, but its tail alone costs 1.2 J.
TEST(Offloading, AWeightOnEnergyKeepsSmallWorkOnTheDevice) {
    for (const std::string policy : {"offload-fastest", "offload-cut"})
        for (const auto& [weight, node] : {std::pair("", "fog0"), std::pair("[energy=1]", "device0")}) {
            const auto scenario =
                edgeScenario(policy + weight, kOneSite, "devices=1,count=1,work=0.2Gflop,input=1kB", R"(, "edgeDevices": [{}])");
            EXPECT_EQ(nodeThatRan(checkedEdgeRun(scenario), "process_0_0"), node) << policy;
        }
}

TEST(Offloading, TheNearestServerTakesRequestsUntilItsQueueWouldMissTheDeadline) {
    const RunPtr run = checkedEdgeRun(
        edgeScenario("offload-nearest", "fogs=1,devices=3,fogCores=1", "devices=3,count=1,gap=0,input=1kB,deadline=0.6s"));
    EXPECT_EQ(nodeThatRan(run, "process_1_0"), "fog0");
    EXPECT_EQ(nodeThatRan(run, "process_2_0"), "cloud0");
    EXPECT_EQ(edgeMetric(run, "missedDeadlines"), 0);
}

// The device is the fastest place for one request, but can take only half of them. A shared uplink could not take the rest.
TEST(Offloading, AnOverloadedDeviceOffloads) {
    const RunPtr run = checkedEdgeRun(
        edgeScenario("offload-fastest", kOneSite, "devices=1,count=100,gap=0.25s,work=1Gflop", R"(, "network": "unshared")"));
    EXPECT_GE(edgeMetric(run, "offloadedShare"), 0.45);
    EXPECT_LT(edgeMetric(run, "p99RequestTime"), 2.5);
}

// Eleven of the twelve servers look alike from the device, and each must get one request of 10 s.
TEST(Offloading, ABusyServerDoesNotHideItsEquals) {
    for (const char* policy : {"offload-fastest", "offload-cut"}) {
        const RunPtr run = checkedEdgeRun(
            edgeScenario(policy, "fogs=12,fogCores=1,cloudSpeed=1Gf", "devices=1,count=12,gap=0.1s,input=1kB,work=200Gflop"));
        EXPECT_EQ(nodeThatRan(run, "process_0_0"), "fog0");
        EXPECT_NEAR(edgeMetric(run, "p99RequestTime"), 10, 0.1) << policy;
    }
}

// The filter alone is not worth its upload, but the next task needs the same upload anyway.
TEST(Offloading, TheCutLooksBeyondTheNextTask) {
    const auto filterNode = [](const char* policy, const std::string& keep) {
        return nodeThatRan(checkedEdgeRun(edgeScenario(policy, kOneSite, "devices=1,count=1,filter-work=1Gflop,keep=" + keep)),
                           "filter_0_0");
    };
    EXPECT_EQ(filterNode("offload-fastest", "1"), "device0");
    EXPECT_EQ(filterNode("offload-cut", "1"), "fog0");
    EXPECT_EQ(filterNode("offload-cut", "0.1"), "device0");
}

TEST(Offloading, TheMinimumCutEqualsExhaustiveSearch) {
    constexpr std::uint32_t kItems = 7;
    for (std::uint64_t seed = 0; seed < 200; ++seed) {
        RandomStream random(seed, Purpose::test, 0);
        MinimumCut cut(kItems);
        std::vector<std::int64_t> costs(1U << kItems);  // by set of remote items
        for (std::uint32_t a = 0; a < kItems; ++a)
            for (std::uint32_t b = a; b < kItems; ++b) {
                if (a != b && random.below(2) == 0) continue;
                const auto local = static_cast<std::int64_t>(random.below(a == b ? 100 : 30));
                const auto remote = static_cast<std::int64_t>(random.below(a == b ? 100 : 30));
                a == b ? cut.addItemCost(a, local, remote) : cut.addPairCost(a, b, local, remote);
                for (std::uint32_t set = 0; set < costs.size(); ++set)
                    if (a == b || (set >> a & 1) != (set >> b & 1)) costs[set] += (set >> a & 1) != 0 ? remote : local;
            }
        const std::int64_t least = *std::min_element(costs.begin(), costs.end());
        EXPECT_EQ(cut.solve(), least);
        std::uint32_t chosen = 0;
        for (std::uint32_t item = 0; item < kItems; ++item) chosen |= cut.isRemote(item) ? 1U << item : 0;
        EXPECT_EQ(costs[chosen], least);
    }
}

// Five M/M/1 queues with a round trip of 1 ms against one M/M/5 queue at 25 or 100 ms, with 10 requests a second for each server.
TEST(Offloading, ThePooledCloudOvertakesTheEdgeWhereQueueingTheorySays) {
    struct Case {
        double roundTrip, crossover;
        int requests;
    };
    for (const Case& each : {Case{0.025, 0.194092, 2000}, Case{0.1, 0.511642, 6000}}) {
        EXPECT_NEAR(laws::mm1(10 * each.crossover, 10).systemTime + 0.001,
                    laws::mmc(50 * each.crossover, 10, 5).systemTime + each.roundTrip, 1e-6);
        const auto meanTime = [&](const char* policy, double load) {
            const std::string platform =
                "fogs=5,devices=1,fogCores=1,clouds=1,cloudCores=5,cloudSpeed=20Gf,deviceLatency=0.5ms,fogLatency=0,cloudLatency="
                "0";
            const std::string requests = "devices=5,work=2Gflop,input=0,output=0,gaps=exponential,sizes=exponential,deadline=1h";
            const auto scenario =
                edgeScenario(policy, platform + ",metroLatency=" + exactNumber(each.roundTrip / 2 - 0.0005),
                             requests + ",count=" + std::to_string(each.requests) + ",gap=" + exactNumber(0.1 / load));
            RunControl control;
            return edgeMetric(simulate(scenario.value(), control, {}, RecordDetail::tasks).value(), "meanRequestTime");
        };
        EXPECT_LT(meanTime("offload-nearest", each.crossover - 0.03), meanTime("offload-cloud", each.crossover - 0.03));
        EXPECT_GT(meanTime("offload-nearest", each.crossover + 0.03), meanTime("offload-cloud", each.crossover + 0.03));
    }
}

}  // namespace offloading_test
}  // namespace loom::test
