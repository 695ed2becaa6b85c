#include "core/features/serving/model/replica_setup.h"

#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "core/features/serving/model/step_range.h"
#include "core/features/serving/workload/quantization.h"
#include "core/features/training/model/roofline.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

constexpr Transformer kServedLlama8b{32, 4096, 32, 8, 14336, 128256, 0, 1, 1, true, false},
    kServedLlama70b{80, 8192, 64, 8, 28672, 128256, 0, 1, 1, true, false},
    kServedMixtral{32, 4096, 32, 8, 14336, 32000, 0, 8, 2, true, false},
    kServedQwenMoe{48, 2048, 32, 4, 768, 151936, 0, 128, 8, true, false, 128};

Result<ReplicaSetup> replicaOnGpu(const LanguageModel& model, const char* gpu, const std::string& arguments = "") {
    const Params params = *checkParams(*parseSpec("serving[" + arguments + "]"), {"serving", "", "", replicaParams()});
    return replicaSetupOf(params, {"model", model, {{0, 1000, 100}}}, {.gpu = *findGpu(gpu)});
}

TEST(ReplicaSetup, CountsTheBytesOfTheKvCache) {
    EXPECT_EQ(replicaOnGpu({kServedLlama8b}, "h100")->kvBytesPerToken, 131072);
    EXPECT_EQ(replicaOnGpu({kServedLlama70b}, "h100")->kvBytesPerToken, 327680);
    EXPECT_EQ(replicaOnGpu({kServedLlama70b}, "h100", "kvCacheDtype=fp8")->kvBytesPerToken, 163840);
    EXPECT_EQ(replicaOnGpu({{126, 16384, 128, 8, 53248, 128256, 0, 1, 1, true, false}}, "h200")->kvBytesPerToken, 516096);
    // Sixteen GPUs hold each of the eight heads twice.
    EXPECT_EQ(replicaOnGpu({kServedLlama70b}, "h100", "tensorParallelSize=16")->kvBytesPerToken, 2 * 327680);
    // vLLM 0.19 reported 2588 blocks (bench/examples of casys-kaist/LLMServingSim).
    EXPECT_NEAR(static_cast<double>(replicaOnGpu({kServedLlama8b}, "rtx4090")->settings.cache.blocks), 2588, 50);
}

TEST(ReplicaSetup, ChoosesTheFewestGpusOrSaysWhatDoesNotFit) {
    EXPECT_EQ(replicaOnGpu({kServedLlama70b}, "l40s")->gpus(), 4U);
    for (const auto& [arguments, words] : {std::pair("tensorParallelSize=1", "the weights take 141"),
                                           {"tensorParallelSize=3", "does not divide"},
                                           {"dataParallelSize=2", "mixture of experts"},
                                           {"stepTime=1ms,memoryEfficiency=0.5", "no effect"}})
        EXPECT_NE(replicaOnGpu({kServedLlama70b}, "h100", arguments).error().text().find(words), std::string::npos) << arguments;
}

// The profile is that of Llama 2 70B in data/profiling of microsoft/vidur.
TEST(StepTime, TheRooflineFollowsALayerOnOneToEightA100) {
    LOOM_NEEDS_SHARED("reference/programs/20-llm-serving.json");
    std::ifstream file(test::sharedFolder() / "reference/programs/20-llm-serving.json");
    const nlohmann::json measured = nlohmann::json::parse(file)["cases"][1];
    const nlohmann::json &points = measured.at("setup").at("predict (tensor, tokens)"), &times = measured["expected"][0]["value"];
    const Gpu& gpu = *findGpu("a100");
    ASSERT_EQ(points.size(), 37U);
    for (std::size_t i = 0; i < points.size(); ++i) {
        const double tensor = points[i][0], tokens = points[i][1];
        double time = 0;
        for (const double divided : {10240, 8192, 2 * 28672, 28672})
            time += productTime(gpu, {tokens, 8192, divided / tensor}, gpu.computeEfficiency);
        EXPECT_NEAR(1e3 * time / times[i].get<double>(), 1, 0.16) << i;
    }
}

TEST(StepTime, EveryHeadOfLatentAttentionMultipliesWithTheWholeLatentVector) {
    const RooflineStep step =
        *replicaOnGpu({{1, 7168, 128, 128, 2048, 1000, 0, 1, 1, true, false, 192, 128, 1536, 512}}, "h20")->step.roofline;
    const double ofToken = step.seconds({.decodes = 1, .contextTokens = 1}) - step.seconds({.decodes = 1});
    EXPECT_NEAR(ofToken * step.cluster.gpu.attentionEfficiency * step.cluster.gpu.peak16, 2 * 128 * (576 + 512), 1);
}

TEST(StepTime, ASmallBatchTakesTheTimeToReadTheWeightsThatItUses) {
    const auto gigabytesRead = [](const LanguageModel& model, double decodes, const std::string& more = "") {
        const RooflineStep step = *replicaOnGpu(model, "h200", "memoryEfficiency=0.001" + more)->step.roofline;
        return step.seconds({.decodes = decodes}) * 4.8;
    };
    // Llama has 6.98 billion weights in its layers, and 0.525 billion in the output layer.
    EXPECT_NEAR(gigabytesRead({kServedLlama8b}, 1), 2 * (6.98 + 0.525), 0.1);
    EXPECT_NEAR(gigabytesRead({kServedLlama8b, {"int4", 0.5, 0.5}}, 1), 0.5 * 6.98 + 2 * 0.525, 0.1);
    // One token uses 12.9 of Mixtral's 46.7 billion weights.
    EXPECT_NEAR(gigabytesRead({kServedMixtral}, 1), 2 * 12.9, 0.5);
    EXPECT_NEAR(gigabytesRead({kServedMixtral}, 32), 2 * 46.7, 0.5);
    EXPECT_NEAR(gigabytesRead({kServedMixtral}, 32, ",tensorParallelSize=2,enableExpertParallel=true"), 46.7, 0.5);
}

StepLoad promptOfLength(double tokens) { return {0, 0, 1, tokens, tokens, tokens * tokens / 2}; }

TEST(StepTime, OnlyAStepOutsideCudaGraphsWaitsForItsLaunches) {
    const StepTime step = replicaOnGpu({kServedQwenMoe}, "h100", "launchOverhead=1s")->step;
    EXPECT_EQ(step.seconds(promptOfLength(513)), 1);
    EXPECT_EQ(step.seconds({.decodes = 513}), 1);
    EXPECT_LT(step.seconds({.decodes = 512}), 0.1);
    EXPECT_GT(step.seconds(promptOfLength(1)), 0.1);
    EXPECT_LT(step.seconds(promptOfLength(512)), 0.5);

    const StepTime larger = replicaOnGpu({kServedQwenMoe}, "h100", "launchOverhead=1s,maxCudagraphCaptureSize=2048")->step;
    EXPECT_LT(larger.seconds(promptOfLength(2048)), 0.5);
    EXPECT_EQ(larger.seconds(promptOfLength(2049)), 1);
}

TEST(StepTime, AFormatSpeedsUpAPromptOnlyOnAGpuThatComputesInIt) {
    const auto over16Bits = [](const char* scheme, const char* gpu) {
        return replicaOnGpu({kServedLlama8b, precisionOfScheme(scheme)}, gpu)->step.seconds(promptOfLength(4000)) /
               replicaOnGpu({kServedLlama8b}, gpu)->step.seconds(promptOfLength(4000));
    };
    EXPECT_LT(over16Bits("int8", "a100"), 0.8);
    EXPECT_GT(over16Bits("fp8", "a100"), 1);
    EXPECT_GT(over16Bits("int8", "v100"), 1);
    EXPECT_GT(over16Bits("nvfp4", "h100"), 1);
    EXPECT_GT(over16Bits("awq", "b200"), 1);
    EXPECT_LT(over16Bits("nvfp4", "b200"), 0.9 * over16Bits("fp8", "b200"));
}

TEST(StepTime, StatedValuesOfTheClusterAreNotLoweredAgain) {
    const auto applied = [](const Gpu& gpu) {
        RooflineStep step{{kServedLlama8b}, {.gpu = gpu}, 4};
        applyEngineCosts(step);
        return step.cluster.gpu;
    };
    Gpu gpu = *findGpu("l4");
    EXPECT_LT(applied(gpu).inside, gpu.inside);
    EXPECT_LT(applied(gpu).computeEfficiency, gpu.computeEfficiency);
    gpu.inside = 9e9;
    gpu.computeEfficiency = 0.6;
    EXPECT_EQ(applied(gpu), gpu);
}

TEST(StepRange, IsWiderForExpertsAndForHardwareWithFewMeasurements) {
    const auto rangeOn = [](const Transformer& shape, const char* gpu) { return stepRangeOf(replicaOnGpu({shape}, gpu)->step); };
    const StepRange dense = rangeOn(kServedLlama8b, "h100"), experts = rangeOn(kServedQwenMoe, "h100");
    EXPECT_GT(dense.fastest * dense.slowest, 1);
    EXPECT_GT(experts.slowest, dense.slowest);
    EXPECT_LT(experts.fastest, dense.fastest);
    EXPECT_GT(rangeOn(kServedLlama8b, "v100").slowest, dense.slowest);
    EXPECT_GT(rangeOn(kServedLlama70b, "l40s").slowest, rangeOn(kServedLlama70b, "h100").slowest);
}

}  // namespace
}  // namespace loom
