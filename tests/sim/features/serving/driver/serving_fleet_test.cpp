// Fleets of replicas against hand calculations and queueing theory.
#include <gtest/gtest.h>

#include "core/features/serving/system/serving_history.h"
#include "core/features/serving/system/serving_plan.h"
#include "core/io/report/report.h"
#include "core/results/measures/measures.h"
#include "core/systems/system_figures.h"
#include "tests/support/shared_data.h"
#include "tests/support/system_run.h"

namespace loom::test {
namespace {

std::string fleetScenario(const std::string& workload, const std::string& system, const std::string& more = "") {
    return R"({"clusterloom": 1, "workload": ")" + workload + R"(", "system": "serving[)" + system + "]\"" +
           (more.empty() ? "" : ", " + more) + "}";
}

// A step takes 1 s, and 1 s more for every 100 prompt tokens.
std::string slowFleet(const std::string& requests, const std::string& system, const std::string& more = "") {
    return fleetScenario("llm[model=llama3-8b," + requests + "]", "stepTime=1s,prefillTokenTime=10ms," + system, more);
}

void expectFleetMetrics(const std::string& scenario, std::initializer_list<std::pair<const char*, double>> metrics,
                        double tolerance = 1e-6) {
    const RunPtr run = checkedRun(scenario);
    ASSERT_NE(run, nullptr);
    EXPECT_TRUE(run->complete()) << scenario;
    const RunMeasures measures(*run);
    for (const auto& [name, value] : metrics)
        EXPECT_NEAR(measures.value(name).value().value, value, tolerance * value) << name << " of " << scenario;
}

// One digit for each request.
std::string replicasChosenIn(const std::string& scenario) {
    const RunPtr run = checkedRun(scenario);
    if (run == nullptr) return "";
    const SystemTotals totals = systemTotals(*run->scenario->system, *run->trace);
    std::string digits;
    for (const RequestLife& life : static_cast<const ServingHistory&>(*totals.own).requests)
        digits += std::to_string(life.replica);
    return digits;
}

// The first request gets its tokens at 2, 3, 6, 7 and 8 s, and the second at 6 and 7 s.
constexpr const char* kTwoFleetRequests = "list=0:100:5 2.5:200:2";

TEST(ServingFleet, MetricsFollowFromTheTimesOfTheTokens) {
    expectFleetMetrics(slowFleet(kTwoFleetRequests, "ttftGoal=2s,tpotGoal=1.5s"), {{"system.meanTtft", 2.75},
                                                                                   {"system.p50Ttft", 2},
                                                                                   {"system.p99Ttft", 3.5},
                                                                                   {"system.meanTpot", 1.25},
                                                                                   {"system.meanItl", 1.4},
                                                                                   {"system.p50Itl", 1},
                                                                                   {"system.maxItl", 3},
                                                                                   {"system.meanLatency", 6.25},
                                                                                   {"system.meanQueueTime", 0.25},
                                                                                   {"system.goodput", 1.0 / 8},
                                                                                   {"system.sloAttainment", 0.5},
                                                                                   {"system.outputThroughput", 7.0 / 8},
                                                                                   {"system.meanBatch", 7.0 / 5}});
}

TEST(ServingFleet, TheGapsOfAllTokensAddUpToTheTimeAfterTheFirst) {
    const RunPtr run = checkedRun(fleetScenario(
        "llm[count=100,rate=40,prompt=200,output=150]", "replicas=2,numGpuBlocks=150",
        R"("failures": {"crashes": [{"node": "n0", "at": 2}], "pauses": [{"node": "n1", "at": 1, "duration": 2}]})"));
    ASSERT_NE(run, nullptr);
    EXPECT_GT(systemFigure(*run, "preemptions"), 0);
    EXPECT_GT(systemFigure(*run, "retries"), 0);
    EXPECT_FALSE(RunMeasures(*run).value("p99Response")) << "it would be that of the workers";
    EXPECT_NEAR(systemFigure(*run, "meanItl") * (systemFigure(*run, "outputTokens") - 100),
                100 * (systemFigure(*run, "meanLatency") - systemFigure(*run, "meanTtft")), 1e-6);
}

TEST(ServingFleet, EachRouterFollowsItsRule) {
    const auto chosen = [](const std::string& router) {
        return replicasChosenIn(slowFleet("list=0:900:90 0.1:10:1 0.2:10:1 5:10:9 5.1:10:1", "replicas=2,router=" + router));
    };
    EXPECT_EQ(chosen("least-tokens"), "01111");
    EXPECT_EQ(chosen("round-robin"), "01010");
    EXPECT_EQ(chosen("shortest-queue"), "01011");
    EXPECT_EQ(chosen("shortest-queue,routerDelay=1s"), "00011");
    EXPECT_EQ(chosen("round-robin,maxOngoingRequests=1"), "01111");
}

TEST(ServingFleet, ThePrefixRouterComputesEachPrefixOnce) {
    const std::string load = "count=100,rate=0.25,burstiness=1e6,lengths=fixed,prompt=64,output=6,prefix=32,prefixes=3";
    expectFleetMetrics(slowFleet(load, "replicas=3,router=prefix"), {{"system.prefixHitRate", 0.5 * (100 - 3) / 100}});
    expectFleetMetrics(slowFleet(load, "replicas=3,router=round-robin"), {{"system.prefixHitRate", 0.5 * (100 - 9) / 100}});
}

// Pollaczek and Khinchine: at a load of 1/2, the mean wait of M/D/1 is half of the service time.
TEST(ServingFleet, RandomRoutingMakesIndependentQueues) {
    expectFleetMetrics(
        fleetScenario("inference[time=1s,batchTime=0,rate=2,count=20000]", "replicas=4,router=random,maxNumSeqs=1"),
        {{"system.meanLatency", 1.5}, {"utilisation", 0.5}}, 0.03);
}

TEST(ServingFleet, IsOverloadedIfRequestsPileUpOrAreRejected) {
    const auto overloadOf = [](const std::string& scenario) {
        const RunPtr run = checkedRun(scenario);
        return run->scenario->system->overload(run->systemFigures).english();
    };
    const std::string load = "inference[time=1s,batchTime=0,rate=1.5,count=1000]";
    EXPECT_TRUE(overloadOf(fleetScenario(load, "replicas=1")).starts_with("requests pile up"));
    EXPECT_EQ(overloadOf(fleetScenario(load, "replicas=2")), "");
    EXPECT_EQ(overloadOf(slowFleet("count=3,prompt=2000", "numGpuBlocks=2")), "3 of 3 requests are rejected or never answered");
}

TEST(ServingFleet, UsersAskAgainWhenTheyHaveTheirAnswer) {
    expectFleetMetrics(slowFleet("count=30,concurrency=3,lengths=fixed,prompt=100,output=2", "replicas=1"),
                       {{"system.maxLatency", 5}, {"system.throughput", 3.0 / 5}});
}

// Each of two GPUs sends its half of 100 tokens of 128 KiB in 1 s. The decode replica computes the last prompt token again.
TEST(ServingFleet, SeparatePrefillDelaysTheFirstTokenAndEvensTheOthers) {
    expectFleetMetrics(slowFleet("list=0:100:9 2.5:200:2", "tensorParallelSize=2,prefillReplicas=1",
                                 R"("platform": "gpu-cluster[servers=2,gpus=2,port=6553600,latency=0]")"),
                       {{"system.p50Ttft", 2 + 1 + 1.01}, {"system.maxItl", 1.01}, {"system.activationsBytes", 300 * 131072}});
}

// The tokens come at 2 and 3 s. The crash is noticed at 13.5 s, and the other replica prefills 102 tokens.
TEST(ServingFleet, ARequestContinuesElsewhereWhenOneGpuOfItsReplicaCrashes) {
    const std::string crash = R"("failures": {"crashes": [{"node": "n1", "at": 3.5}]})",
                      fleet = "replicas=2,tensorParallelSize=2";
    expectFleetMetrics(slowFleet("list=0:100:5", fleet, crash),
                       {{"system.maxItl", 12.52}, {"makespan", 17.52}, {"system.retries", 1}});
    expectFleetMetrics(slowFleet("list=0:100:5", fleet + ",retries=0", crash),
                       {{"system.failedRequests", 1}, {"makespan", 13.5}});
}

TEST(ServingFleet, AReplicaIsAsSlowAsItsSlowestGpu) {
    expectFleetMetrics(slowFleet(kTwoFleetRequests, "tensorParallelSize=2",
                                 R"("failures": {"slowdowns": [{"node": "n1", "at": 6.5, "factor": 2}]})"),
                       {{"makespan", 6.5 + 2 * 1.5}});
}

// The nodes are ordered at 10 s and are up at 40 s. Each loads half of 16.06 GB at 2 GB/s.
TEST(ServingFleet, AnAutoscalerStartsAndStopsWholeReplicasWhichLoadTheirWeights) {
    expectFleetMetrics(slowFleet("list=5:100:1 1005:100:1", "replicas=3,tensorParallelSize=2,startup=20s",
                                 R"("autoscaler": "queue[min=0,period=10s,startup=30s,idle=60s]")"),
                       {{"system.meanTtft", 5 + 30 + 20 + 4.015 + 2}, {"peakNodes", 2}, {"nodeSeconds", 2 * (120 + 56.015)}},
                       1e-4);
}

TEST(ServingFleet, HpaSettlesAtTheRequestsOverTheirTarget) {
    expectFleetMetrics(slowFleet("count=1500,concurrency=12,lengths=fixed,prompt=1,output=4",
                                 "replicas=8,tensorParallelSize=2,targetRequests=8", R"("autoscaler": "hpa[target=50]")"),
                       {{"peakNodes", 2 * 3}});
}

TEST(ServingFleet, AnAlertOnTheQueueOfRequestsAddsAReplica) {
    for (const int users : {2, 9})
        expectFleetMetrics(
            slowFleet("count=100,lengths=fixed,prompt=1,output=4,concurrency=" + std::to_string(users), "replicas=2,maxNumSeqs=2",
                      R"("autoscaler": "alerts[min=1]", "monitoring": {"defaults": false,
                                        "rules": [{"name": "Long", "when": "queue_length > 5", "do": ["scale"]}]})"),
            {{"peakNodes", users == 9 ? 2 : 1}});
}

TEST(ServingFleet, ThePeakOfTheCacheIsThatOfTheLastStep) {
    expectFleetMetrics(slowFleet("list=0:120:41", "numGpuBlocks=20"), {{"system.maxCacheUse", 0.5}});
}

// One of two replicas computes for 6 of 10 s.
TEST(ServingFleet, TheBillCountsTokensAndIdleGpus) {
    expectFleetMetrics(
        slowFleet(
            "list=4:100:5", "replicas=2,tensorParallelSize=2",
            R"("prices": {"currency": "USD", "nodes": [{"perHour": 3600}]}, "power": {"nodes": [{"idle": 100, "peak": 700}]})"),
        {{"costPerTask", 40},
         {"idleCost", 28},
         {"costPerMillionTokens", 40 / 105e-6},
         {"costPerMillionOutputTokens", 40 / 5e-6},
         {"energyPerMillionOutputTokens", (12 * 700 + 28 * 100) / 5e-6}});
}

TEST(ServingFleet, ShowsRecordedLatenciesBesideItsOwn) {
    LOOM_NEEDS_SHARED("cases/serving/vllm");
    int runs = 0;
    for (const auto& file : std::filesystem::directory_iterator(sharedFolder() / "cases/serving/vllm")) {
        if (file.path().extension() != ".jsonl") continue;
        const RunPtr run = checkedRun(fleetScenario("llm[requests=" + file.path().string() + "]", ""));
        ASSERT_NE(run, nullptr);
        const auto& plan = static_cast<const ServingPlan&>(*run->scenario->system);
        const ReportTable table = plan.tables(systemTotals(plan, *run->trace)).at(1);
        double sum = 0;
        for (const RecordedLatency& each : plan.job->recorded) sum += each.firstToken;
        EXPECT_NEAR(table.number(0, "recorded"), sum / 300, 1e-9);
        EXPECT_EQ(table.number(0, "simulated"), systemFigure(*run, "meanTtft"));
        ++runs;
    }
    EXPECT_GT(runs, 0);
}

TEST(ServingFleet, TheCheckerNoticesAnyMissingRecordOfARequestOrAStep) {
    const RunPtr run = checkedRun(slowFleet(kTwoFleetRequests, "replicas=1"));
    ASSERT_NE(run, nullptr);
    for (const ServingRule missing : {ServingRule::stepped, ServingRule::arrived, ServingRule::routed, ServingRule::admitted,
                                      ServingRule::decoding, ServingRule::finished}) {
        const std::unique_ptr<RuleFold> rules = run->scenario->system->rules();
        for (std::size_t i = 0; i < run->trace->size(); ++i)
            if (const Record& record = (*run->trace)[i];
                record.kind != RecordKind::ruleApplied || record.extra != static_cast<int>(missing))
                rules->read(i, record);
        EXPECT_FALSE(rules->breaches.empty()) << static_cast<int>(missing);
    }
}

TEST(ServingFleet, RefusesWhatCannotRun) {
    const std::string six = R"("platform": "gpu-cluster[servers=2,gpus=3]")";
    const std::pair<std::string, const char*> cases[]{
        {fleetScenario("llm", "tensorParallelSize=8", six), "needs 8 GPUs"},
        {fleetScenario("llm", "tensorParallelSize=2,replicas=3", six), "room for only 2"},
        {fleetScenario("llm", "replicas=2,prefillReplicas=2"), "for decoding"},
        {fleetScenario("inference", "prefillReplicas=1"), "need a language model"},
        {fleetScenario("llm[count=5000]", "stepTime=1h"), "thirty years"},
        {fleetScenario("llm", "replicas=2", R"("autoscaler": "dask")"), "cannot scale replicas"},
        {fleetScenario("llm", "", R"("failures": {"taskErrors": [{"chance": 0.1}]})"), "failures.taskErrors: cannot"}};
    for (const auto& [text, expected] : cases) {
        const Result<ScenarioPtr> scenario = resolveScenario(parseScenario(text, "test").value());
        ASSERT_FALSE(scenario) << text;
        EXPECT_NE(scenario.error().text().find(expected), std::string::npos) << scenario.error().text();
    }
    expectFleetMetrics(slowFleet(kTwoFleetRequests, "numGpuBlocks=10"), {{"system.requests", 1}, {"system.failedRequests", 1}});
}

}  // namespace
}  // namespace loom::test
