#include <gtest/gtest.h>

#include "core/systems/system.h"
#include "sim/session/session.h"

namespace loom {
namespace {

ScenarioPtr servedOnOneGpu(const std::string& workload, const std::string& system) {
    const std::string text = R"({"clusterloom": 1, "platform": "gpu-cluster[servers=1,gpus=1]", "workload": ")" + workload +
                             R"(", "system": ")" + system + R"("})";
    return resolveScenario(parseScenario(text, "test").value()).value();
}

void expectServingLaws(const std::string& workload, const std::string& system, std::initializer_list<const char*> names,
                       double tolerance) {
    const ScenarioPtr scenario = servedOnOneGpu(workload, system);
    RunControl control;
    const RunPtr run = simulate(scenario, control, {}, RecordDetail::none).value();
    for (const std::string_view name : names) {
        const double simulated = figureValue(run->systemFigures, name == "capacity" ? "throughput" : name).value();
        EXPECT_NEAR(scenario->system->expected(name).value() / simulated, 1, tolerance)
            << name << ' ' << workload << ' ' << system;
    }
}

// Pollaczek-Khinchine at a load of 0.5: the wait is half of the 10 ms of service.
TEST(ServingLaws, BatchesOfOneAreMD1) {
    const ScenarioPtr scenario = servedOnOneGpu("inference[time=4ms,batchTime=6ms,rate=50,count=50000]", "serving[maxNumSeqs=1]");
    EXPECT_NEAR(scenario->system->expected("meanLatency").value(), 0.015, 1e-4);
    EXPECT_NEAR(scenario->system->expected("capacity").value(), 100, 1e-9);
}

TEST(ServingLaws, FullBatchesAndALoneRequestAreExact) {
    expectServingLaws("inference[time=1ms,rate=0,count=64]", "serving[maxNumSeqs=8]", {"capacity", "meanBatch", "meanLatency"},
                      1e-6);
    expectServingLaws("inference[time=1ms,concurrency=4,count=64]", "serving", {"meanBatch", "meanLatency"}, 1e-6);
    expectServingLaws("llm[count=1]", "serving", {"meanTtft", "meanTpot", "meanLatency"}, 0.01);
}

TEST(ServingLaws, TheBatchingQueueFollowsTheSimulation) {
    for (const std::string rate : {"20", "200", "600"})
        for (const char* system : {"serving", "serving[maxWait=20ms]"})
            expectServingLaws("inference[time=1ms,batchTime=5ms,count=5000,rate=" + rate + "]", system,
                              {"meanBatch", "meanLatency"}, 0.1);
}

TEST(ServingLaws, ContinuousBatchingFollowsTheSimulation) {
    for (const std::string rate : {"2", "15"})
        expectServingLaws("llm[count=600,rate=" + rate + "]", "serving", {"meanBatch", "meanTtft", "meanTpot", "meanLatency"},
                          0.15);
    for (const char* system : {"serving", "serving[maxNumSeqs=16]", "serving[numGpuBlocks=2000]"})
        expectServingLaws("llm[count=1000,rate=0]", system, {"capacity"}, 0.1);
}

TEST(ServingLaws, StaticBatchingHasOnlyTheCacheSize) {
    const std::vector<ExpectedFigure> all = servedOnOneGpu("llm", "serving[batching=static,numGpuBlocks=1000]")->system->laws();
    ASSERT_EQ(all.size(), 1U);
    EXPECT_EQ(all.front().figure.value, 16000);
}

}  // namespace
}  // namespace loom
