#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "core/features/training/megatron/megatron_plan.h"
#include "core/io/report/report.h"
#include "core/systems/system_figures.h"
#include "tests/support/system_run.h"

namespace loom::test {
namespace {

RunPtr megatronRun(const std::string& job, const std::string& settings, const std::string& platform,
                   const std::string& failures = "{}") {
    return checkedRun(R"({"clusterloom": 1, "workload": ")" + job + R"(", "system": "megatron[)" + settings +
                      R"(]", "platform": ")" + platform + R"(", "failures": )" + failures + "}");
}

const MegatronPlan& megatronPlanOf(const RunPtr& run) { return static_cast<const MegatronPlan&>(*run->scenario->system); }

std::vector<double> megatronColumn(const RunPtr& run, const std::string& name, std::size_t column) {
    std::vector<double> cells;
    for (const ReportTable& table : systemTables(megatronPlanOf(run), systemTotals(megatronPlanOf(run), *run->trace)))
        for (std::size_t row = 0; name == table.name && row < table.size(); ++row) cells.push_back(table.number(row, column + 1));
    return cells;
}

// Each chunk takes 1 s forward and 2 s backward.
RunPtr timedPipelineRun(int stages, int microBatches, int chunks, const std::string& more = "") {
    using std::to_string;
    return megatronRun(
        "training[steps=1,samples=1,forward=" + to_string(stages * chunks) + "s,batch=" + to_string(microBatches) + "]",
        "pipeline=" + to_string(stages) + ",chunks=" + to_string(chunks) + more,
        "star[latency=0,bandwidth=1GBps,nodes=" + to_string(stages) + "]");
}

// Narayanan et al. 2021, section 2.2: (v m + p - 1)(tf + tb).
TEST(Megatron, SchedulesTakeTheirTimeAndHoldTheirActivations) {
    const auto expect = [](const RunPtr& run, double seconds, const std::vector<double>& held) {
        ASSERT_NE(run, nullptr);
        EXPECT_EQ(run->trace->end().seconds(), seconds);
        EXPECT_EQ(megatronColumn(run, "pipeline", 0), held);
    };
    expect(timedPipelineRun(4, 8, 1, ",schedule=gpipe"), 33, {8, 8, 8, 8});
    expect(timedPipelineRun(4, 8, 1), 33, {4, 3, 2, 1});
    expect(timedPipelineRun(4, 2, 1), 15, {2, 2, 2, 1});
    expect(timedPipelineRun(4, 8, 2), 57, {11, 9, 7, 5});
    expect(timedPipelineRun(4, 4, 2), 33, {8, 8, 8, 8});
    EXPECT_DOUBLE_EQ(systemFigure(*timedPipelineRun(4, 8, 2), "bubble"), 3.0 / 16);
}

TEST(Megatron, ActivationsCrossEveryBorderBothWays) {
    const RunPtr run = timedPipelineRun(3, 1, 1, ",activationBytes=500MB");
    EXPECT_NEAR(run->trace->end().seconds(), 9 + 4 * 0.5, 1e-6);
    EXPECT_EQ(systemFigure(*run, "activationsBytes"), 4 * 500e6);
}

// A ring of 4 takes 1.5 s for 1 GB.
TEST(Megatron, TheBackwardPassHidesAllBucketsButTheLast) {
    const auto seconds = [](const std::string& settings) {
        return megatronRun("training[steps=1,forward=1s,weights=250e6]", settings, "star[latency=0,bandwidth=1GBps,nodes=4]")
            ->trace->end()
            .seconds();
    };
    for (const std::string fold : {"fold=false,", "fold=true,"}) {
        EXPECT_NEAR(seconds(fold + "overlap=0"), 3 + 1.5, 1e-6);
        EXPECT_NEAR(seconds(fold + "overlap=0.9"), 3 + 0.15, 1e-6);
        EXPECT_NEAR(seconds(fold + "overlap=0.9,zero=1"), 3 + 0.15, 1e-6);
        EXPECT_NEAR(seconds(fold + "overlap=0,zero=3"), 3 + 2.25, 1e-6);
    }
}

TEST(Megatron, OneGpuStandsForItsStageAndBothMeetTheFormula) {
    const std::string model = "transformer[layers=8,width=4096,batch=16,steps=3";
    const std::pair<std::string, std::string> jobs[]{
        {model + "]", "tensor=2,pipeline=2,chunks=2,zero=1"},
        {model + ",sequence=8192]", "tensor=2,pipeline=2,chunks=2,zero=3"},
        {model + "]", "tensor=4,context=2,pipeline=1,zero=3,overlap=0.5"},
        {model + ",experts=4]", "tensor=1,pipeline=2,chunks=1,expert=4,imbalance=1.5,overlap=0"}};
    for (const auto& [job, split] : jobs) {
        const RunPtr all = megatronRun(job, split + ",microBatch=1,fold=false", "gpu-cluster[servers=4,gpus=4]");
        const RunPtr one = megatronRun(job, split + ",microBatch=1,fold=true", "gpu-cluster[servers=4,gpus=4]");
        ASSERT_TRUE(all != nullptr && one != nullptr);
        for (const char* figure : {"stepSeconds", "forwardSeconds", "activationsBytes", "gradientsBytes", "weightsBytes"})
            EXPECT_NEAR(systemFigure(*one, figure), systemFigure(*all, figure), 0.02 * systemFigure(*all, figure))
                << split << " " << figure;
        EXPECT_NEAR(systemFigure(*all, "stepSeconds") / megatronPlanOf(all).step.time, 1, 0.05) << split;
    }
}

TEST(Megatron, StragglersOfRepeatedStepsCostWhatASimulatedOneDoes) {
    const auto run = [](int steps, const std::string& chance) {
        return megatronRun("training[samples=1,forward=1s,steps=" + std::to_string(steps) + "]",
                           "stragglerFactor=3,stragglerChance=" + chance, "star[nodes=2,bandwidth=1000GBps]");
    };
    EXPECT_NEAR(systemFigure(*run(1, "1"), "stepSeconds"), 9, 1e-2);
    const RunPtr many = run(5000, "0.1");
    EXPECT_NEAR(systemFigure(*many, "stepSeconds"), 3 + 6 * 0.19, 0.12);
    EXPECT_EQ(systemFigure(*many, "simulatedSteps"), 1);
}

}  // namespace
}  // namespace loom::test
