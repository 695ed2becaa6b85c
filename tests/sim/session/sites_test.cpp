// Sites, egress, bursting and failover, against values that can be worked out by hand.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

#include "core/features/checker/checker.h"
#include "core/features/scaling/scaling_history.h"
#include "core/features/sentences/typed_failure.h"
#include "core/results/measures/measures.h"
#include "core/results/sites/site_traffic.h"
#include "tests/core/results/bill/bill_support.h"

namespace loom::test {
namespace sites_test {

const std::string kWorld =
    "{'name': 'a', 'provider': 'alpha', 'region': 'west', 'continent': 'europe', 'latency': 0},"
    "{'name': 'b', 'provider': 'alpha', 'region': 'west', 'latency': 0},"
    "{'name': 'north', 'provider': 'alpha', 'continent': 'europe', 'latency': 0},"
    "{'name': 'us', 'provider': 'alpha', 'continent': 'america', 'latency': 0},"
    "{'name': 'rival', 'provider': 'beta'}, {'name': 'shop', 'tier': 'edge'}, {'name': 'cam', 'tier': 'device', 'via': 'shop'}";
const std::string kTwoClouds =
    "{'name': 'home', 'nodes': 2, 'cores': 1, 'speed': 1e9}, {'name': 'spare', 'provider': 'beta', 'nodes': 8, 'cores': 1, "
    "'speed': 1e9}";

std::string platformOfSites(const std::string& sites, const std::string& links = "") {
    return "'platform': {'sites': [" + sites + "], 'links': [" + links + "]}";
}

// Data goes from one place to another, and a reply comes back.
RunPtr exchange(const std::string& from, const std::string& to, const std::string& there, const std::string& back,
                const std::string& links = "") {
    return billedRun(platformOfSites(kWorld, links) + ", 'prices': 'example:multi-cloud', 'workload': {'tasks': [" +
                     jobOf("x", 0, "'on': ['" + from + "']") + "," + jobOf("y", 0, "'on': ['" + to + "']") + "," +
                     jobOf("z", 0, "'on': ['" + from + "']") + "], 'edges': [{'from': 'x', 'to': 'y', 'bytes': '" + there +
                     "'}, {'from': 'y', 'to': 'z', 'bytes': '" + back + "'}]}");
}

// Tasks of 100 s on two nodes, with eight more in a second cloud that cost 1 a second.
RunPtr withSecondCloud(int tasks, const std::string& keys, const std::string& ofTask = "") {
    std::string list;
    for (int t = 0; t < tasks; ++t) list += (t > 0 ? "," : "") + jobOf("t" + std::to_string(t), 100, ofTask);
    RunPtr run = billedRun(platformOfSites(kTwoClouds) + ", 'workload': {'tasks': [" + list + "]}, " + keys +
                           ", 'prices': {'currency': 'EUR', 'nodes': [{'on': 'beta', 'perHour': 3600}, {'perHour': 0}]}");
    EXPECT_TRUE(checkTrace(*run).empty());
    return run;
}

double valueIn(const RunPtr& run, const char* metric) { return RunMeasures(*run).value(metric)->value; }

// 2 d x 1.5 / (2e8 m/s) for 100, 1,000 and 6,500 km.
TEST(Sites, RoundTripsAreThoseOfLightInFibre) {
    EXPECT_NEAR(valueIn(exchange("a", "b", "1 B", "1 B"), "makespan"), 1.5e-3, 1e-8);
    EXPECT_NEAR(valueIn(exchange("a", "north", "1 B", "1 B"), "makespan"), 15e-3, 1e-8);
    EXPECT_NEAR(valueIn(exchange("b", "america", "1 B", "1 B"), "makespan"), 97.5e-3, 1e-8);
    const std::string links =
        "{'between': ['america', 'europe'], 'distance': 1000}, {'between': ['a', 'us'], 'bandwidth': '1 MBps'}";
    EXPECT_NEAR(valueIn(exchange("a", "us", "1 MB", "1 MB", links), "makespan"), 2.015, 1e-8);
}

TEST(Sites, TheWidestBoundarySetsThePrice) {
    for (const auto& [to, price] :
         {std::pair("b", 0.02), {"north", 0.02}, {"us", 0.05}, {"beta", 0.09}, {"cam", 0.09}, {"a", 0.0}})
        EXPECT_NEAR(valueIn(exchange("a", to, "1 GB", "0 B"), "trafficCost"), price, 1e-12) << to;
    const RunPtr upload = exchange("cam", "a", "1 GB", "0 B");
    EXPECT_EQ(valueIn(upload, "egress"), 0);
    EXPECT_EQ(valueIn(upload, "crossSiteBytes"), 1e9);
}

// 10,240 GB at 0.09, 40,960 GB at 0.085 and 8,800 GB at 0.07.
TEST(Sites, EachProviderCountsItsOwnTiers) {
    const RunPtr run = exchange("a", "rival", "60000 GB", "1000 GB");
    EXPECT_NEAR(valueIn(run, "trafficCost"), 5019.2 + 90, 1e-6);
    const std::vector<SiteRoute> routes = siteRoutesOf(*run, SiteMap(*run->scenario->platform));
    ASSERT_EQ(routes.size(), 2U);
    EXPECT_NEAR(routes[0].history.back().cost, 5019.2, 1e-6);
    EXPECT_EQ(routes[0].until(Time::fromSeconds(96'000)).bytes, 0) << "60 TB take 96,000 s at 5 Gbit/s";
    EXPECT_EQ(routes[0].until(Time::fromSeconds(96'001)).bytes, 6e13);
}

TEST(Sites, BurstingRentsNodesForTheQueueBeyondItsThreshold) {
    const std::string burst = "'autoscaler': 'burst[nodes=beta,above=2,startup=20s,idle=10s]'";
    EXPECT_EQ(valueIn(withSecondCloud(4, burst), "cost"), 0);
    const RunPtr run = withSecondCloud(7, burst);
    EXPECT_EQ(valueIn(run, "makespan"), 200);
    EXPECT_EQ(valueIn(run, "cost"), 3 * (20 + 100 + 10));
    EXPECT_EQ(valueIn(withSecondCloud(1, burst + ", 'failures': {'crashes': [{'region': 'home', 'at': 50}]}"), "makespan"),
              50 + 20 + 100);
}

TEST(Sites, AStandbyTakesOverFromAFailedRegionAndHandsBack) {
    const std::string standby = "'autoscaler': 'failover[nodes=beta,after=60s,startup=20s]'";
    const auto outage = [&](int tasks, const std::string& repair) {
        return withSecondCloud(tasks, standby + ", 'failures': {'crashes': [{'region': 'home', 'at': 50" + repair + "}]}");
    };
    EXPECT_EQ(valueIn(withSecondCloud(8, standby), "cost"), 0);
    EXPECT_EQ(valueIn(outage(4, ", 'repair': 59"), "cost"), 0);
    EXPECT_EQ(valueIn(outage(4, ""), "makespan"), 50 + 60 + 20 + 200);
    const RunPtr run = outage(6, ", 'repair': 100");
    EXPECT_EQ(valueIn(run, "cost"), 2 * (20 + 100));
    EXPECT_EQ(valueIn(run, "makespan"), 150 + 200);
    EXPECT_EQ(scalingHistoryOf(*run->trace).steps.back().reason.cause, ScaleCause::failback);
    EXPECT_EQ(valueIn(withSecondCloud(1, standby, "'on': ['beta']"), "makespan"), 20 + 100);
}

TEST(Sites, NoNodeIsRentedThatResidencyForbids) {
    const std::string sites = kTwoClouds + ", {'name': 'near', 'provider': 'beta', 'cores': 1, 'speed': 1e9}";
    for (const char* rule : {"failover[after=0s", "burst[above=0"}) {
        const RunPtr run = billedRun(platformOfSites(sites) + ", 'workload': {'tasks': [" + jobOf("a", 100) + "," +
                                     jobOf("b", 100) + "]}, 'autoscaler': '" + rule +
                                     ",nodes=beta,startup=20s]', 'failures': {'crashes': [{'region': 'home', 'at': 50}]},"
                                     "'privacy': {'rules': [{'tasks': '*', 'regions': ['home', 'near']}]},"
                                     "'prices': {'currency': 'EUR', 'nodes': [{'on': 'beta', 'perHour': 3600}, {'perHour': 0}]}");
        EXPECT_EQ(valueIn(run, "makespan"), 50 + 20 + 200) << rule;
        EXPECT_EQ(valueIn(run, "cost"), 20 + 200) << rule;
    }
}

// The source in `a` sends 1 GB to each subtask of `half`, in `north` and `us`. They pass half of it on to the sink in `a`.
TEST(Sites, AStreamPaysForItsEgress) {
    const std::string job =
        platformOfSites(
            "{'name': 'a', 'provider': 'alpha'}, {'name': 'north', 'provider': 'alpha'}, {'name': 'us', 'provider': 'beta'}") +
        ", 'prices': 'example:multi-cloud', 'workload': {'duration': 1000, 'operators': ["
        "{'name': 'in', 'rate': 2000, 'size': 1000, 'parallelism': 1},"
        "{'name': 'half', 'selectivity': 0.5, 'size': 1000, 'parallelism': 2}, {'name': 'out', 'parallelism': 1}]}";
    const std::string keys = job + ", 'system': 'streaming[slotSharing=false]'";
    RunControl control;
    const RunPtr run = simulate(scenarioFromKeys(keys), control).value();
    EXPECT_NEAR(valueIn(run, "crossSiteBytes"), 3e9, 1e3);
    EXPECT_NEAR(valueIn(run, "trafficCost"), 1.5 * 0.02 + 1.5 * 0.09, 1e-6);
    EXPECT_THAT(joinSentences(run->scenario->warnings).english(), testing::HasSubstr("without regard to sites"));
    // After the restart, `half` is in `north` and `a`, and the sink in `north`. The first second is sent twice.
    const ScenarioPtr crashing = scenarioFromKeys(keys + ", 'failures': {'crashes': [{'node': 'us-0', 'at': 1}]}");
    EXPECT_NEAR(valueIn(simulate(crashing, control).value(), "crossSiteBytes"), 1.5e9, 1e7);
    // With shared slots, only the second subtask of `half` is outside `a`.
    EXPECT_NEAR(valueIn(simulate(scenarioFromKeys(job), control).value(), "crossSiteBytes"), 1.5e9, 1e3);
}

TEST(Sites, ASentenceFailsAZoneOrAProviderAsAWhole) {
    const ScenarioPtr scenario = scenarioFromKeys(platformOfSites(kWorld));
    for (const char* sentence : {"zone b fails at 5 s", "alpha fails at 5 s"}) {
        const Result<TypedFailure> typed = readFailureSentence(sentence, *scenario);
        ASSERT_TRUE(typed) << sentence;
        ScenarioFile file;
        typed->addTo(file);
        EXPECT_EQ(file.failures.crashes.at(0).scope, FaultScope::region);
    }
}

TEST(Sites, ASentenceMaySaySiteOrZoneForRegion) {
    const ScenarioPtr scenario = scenarioFromKeys(platformOfSites("{'name': 'west'}, {'name': 'east'}"));
    for (const std::string noun : {"region", "zone", "site"}) {
        for (const std::string& sentence :
             {"the " + noun + " west fails at 5 s for 10 s", noun + " west and " + noun + " east fail at 5 s",
              "two " + noun + "s fail at 5 s", "every " + noun + " fails at 5 s",
              noun + " west cannot reach " + noun + " east at 5 s for 10 s"}) {
            const Result<TypedFailure> typed = readFailureSentence(sentence, *scenario);
            ASSERT_TRUE(typed) << sentence << ": " << typed.error().text();
            ScenarioFile file;
            typed->addTo(file);
            EXPECT_TRUE(!file.failures.partitions.empty() || file.failures.crashes.at(0).scope == FaultScope::region) << sentence;
        }
    }
}

TEST(Sites, OnlyDeployedServersWorkAndCost) {
    EXPECT_EQ(valueIn(withSecondCloud(8, "'deployment': 'home'"), "makespan"), 400);
    EXPECT_EQ(valueIn(withSecondCloud(8, "'deployment': 'home'"), "cost"), 0);
    EXPECT_EQ(valueIn(withSecondCloud(10, "'deployment': 'home+beta'"), "cost"), 800);
    EXPECT_EQ(scenarioFromKeys("'platform': 'edge-fog-cloud', 'deployment': 'edge'")->platform->totalCores(), 8U + 2 * 8);
}

TEST(Sites, ALaterLatencyKeepsTheSharingOfACable) {
    const std::string links =
        "{'between': ['home', 'spare'], 'bandwidth': '1 MBps', 'sharing': 'fatpipe'}, {'between': ['home', 'spare'], 'latency': "
        "1}";
    const RunPtr run = billedRun(
        platformOfSites(kTwoClouds, links) + ", 'network': 'max-min', 'workload': {'tasks': [" + jobOf("x", 0, "'on': 'home'") +
        "," + jobOf("y", 0, "'on': 'spare-0'") + "," + jobOf("z", 0, "'on': 'spare-1'") +
        "], 'edges': [{'from': 'x', 'to': 'y', 'bytes': '1 MB'}, {'from': 'x', 'to': 'z', 'bytes': '1 MB'}]}");
    EXPECT_NEAR(valueIn(run, "makespan"), 1.0001 + 1, 1e-8);
}

TEST(Sites, AreWrittenBack) {
    const ScenarioFile file =
        scenarioFromKeys(platformOfSites(kWorld, "{'between': ['a', 'b'], 'latency': 0}") + ", 'deployment': 'edge'")->file;
    EXPECT_EQ(*parseScenario(formatScenario(file), ""), file);
}

TEST(Sites, MistakesAreNamedWithTheirPlace) {
    const std::pair<std::string, const char*> cases[]{
        {platformOfSites("{'name': 'a'}, {'name': 'a'}"), "sites[1].name: two sites"},
        {platformOfSites("{'name': 'a'}, {'name': 'a-0'}"), "sites[1].name: a node of the site 'a'"},
        {platformOfSites("{'name': 'a', 'labels': ['region=ch']}"), "sites[0].labels: 'region=ch' states a location"},
        {platformOfSites("{'name': 'a b'}"), "sites[0].name: expected one word"},
        {platformOfSites("{'name': 'a', 'nodes': 0}"), "platform.sites: names no node"},
        {platformOfSites("{'name': 'shop'}, {'name': 'b', 'via': 'shp'}"), "did you mean 'shop'"},
        {platformOfSites("{'name': 'a', 'via': 'b'}, {'name': 'b', 'via': 'a'}"), "sites[0].via: the sites lead"},
        {platformOfSites("{'name': 'a', 'storage': true}, {'name': 'b', 'storage': true}"), "sites[1].storage"},
        {platformOfSites(kWorld + ", {'name': 'c', 'region': 'west', 'continent': 'asia'}"), "sites[7].continent"},
        {platformOfSites(kWorld, "{'between': ['a']}"), "links[0].between: expected two"},
        {platformOfSites(kWorld, "{'between': ['a', 'amerika']}"), "did you mean 'america'"},
        {platformOfSites(kWorld, "{'between': ['a', 'cam']}"), "links[0].between: no cable"},
        {platformOfSites(kWorld, "{'between': ['a', 'b'], 'distance': 1, 'latency': 1}"), "either"},
        {platformOfSites(kWorld, "{'between': ['a', 'b'], 'bandwidth': 0}"), "links[0].bandwidth"},
        {platformOfSites(kTwoClouds) + ", 'deployment': 'edge'", "deployment: no node"},
        {platformOfSites(kTwoClouds) + ", 'scheduler': 'fifo', 'autoscaler': 'burst'", "autoscaler: it would manage all"}};
    for (const auto& each : cases)
        EXPECT_THAT([&] { scenarioFromKeys(each.first); },
                    testing::ThrowsMessage<std::invalid_argument>(testing::HasSubstr(each.second)));
}

}  // namespace sites_test
}  // namespace loom::test
