// The closed forms of training against published figures, and against what must hold for every split.
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <algorithm>
#include <cmath>
#include <fstream>
#include <map>
#include <regex>
#include <sstream>
#include <tuple>

#include "core/features/ranks/gang/goodput.h"
#include "core/features/training/model/gpu_memory.h"
#include "core/features/training/model/group_times.h"
#include "core/features/training/model/roofline.h"
#include "core/features/training/model/split_search.h"
#include "core/features/training/model/step_model.h"
#include "core/features/training/model/training_cluster.h"
#include "core/features/training/model/training_job.h"
#include "core/workloads/registry.h"
#include "sim/features/training/plan/published_errors.h"
#include "tests/support/paths.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

Result<TrainingJob> trainingJobOf(const std::string& text) {
    const Result<SystemJob> job = buildJob(*parseSpec(text), {});
    if (!job) return job.error();
    return **job->get<TrainingJob>();
}

GpuCluster clusterWith(const std::string& arguments) { return *gpuClusterOf(*parseSpec("gpu-cluster[" + arguments + "]")); }

Result<TransformerSetup> setupOf(const std::string& model, const std::string& cluster, std::uint32_t gpus,
                                 const std::string& split) {
    const TrainingJob job = *trainingJobOf("transformer[" + model + "]");
    const Params params = *checkParams(*parseSpec("split[" + split + "]"), {"split", "", "", splitParams()});
    return chooseSplit(
        {std::get<Transformer>(job.model), clusterWith(cluster), gpus, *job.batch, job.roughBatch, splitWishesOf(params)});
}

double teraflopsOf(const Result<TransformerSetup>& setup) { return stepModelOf(*setup).modelRate / 1e12; }

template <class Value>
void expectRefusal(const Result<Value>& result, const std::string& words) {
    ASSERT_FALSE(result.ok()) << words;
    EXPECT_NE(result.error().cause.english().find(words), std::string::npos) << result.error().cause;
}

TEST(Transformer, KnownModelsHaveTheirPublishedWeights) {
    const std::map<std::string, double> billions{{"llama3-8b", 8.03},      {"llama3-70b", 70.55}, {"llama3-405b", 405.85},
                                                 {"llama2-7b", 6.74},      {"llama2-70b", 68.98}, {"mixtral-8x7b", 46.7},
                                                 {"mixtral-8x22b", 140.6}, {"gpt2", 0.124},       {"gpt3-175b", 174.6},
                                                 {"gpt-76b", 76.1},        {"gpt-530b", 529.6},   {"gpt-1t", 1008}};
    for (const auto& [name, weights] : billions)
        EXPECT_NEAR(totalWeights(std::get<Transformer>(trainingJobOf("transformer[model=" + name + "]")->model)) / 1e9, weights,
                    0.005 * weights)
            << name;
    EXPECT_NEAR(activeWeights(std::get<Transformer>(trainingJobOf("transformer[model=mixtral-8x7b]")->model)), 12.9e9, 0.1e9);
}

// Narayanan et al. 2021, equation 3, with the output layer, which is not recomputed.
TEST(Transformer, TheOlderCountingIsMegatrons) {
    const Transformer model = std::get<Transformer>(trainingJobOf("transformer[model=gpt3-175b]")->model);
    const double l = model.layers, h = model.width, s = model.sequence, v = model.vocabulary;
    EXPECT_NEAR(
        flopPerToken(model, AttentionCount::whole, Recomputation::full) / (96 * l * h * h * (1 + s / (6 * h) + v / (16 * l * h))),
        1, 1e-12);
}

TEST(Transformer, AShapeIsFoundForAnyNumberOfWeights) {
    for (double weights = 3e7; weights <= 1e13; weights *= 1.17) {
        const Transformer model = transformerOfWeights(weights);
        EXPECT_TRUE(checkTransformer(model).ok()) << weights;
        EXPECT_NEAR(totalWeights(model) / weights, 1, 0.03) << weights;
    }
    EXPECT_EQ(std::get<Transformer>(trainingJobOf("transformer[weights=70B]")->model).layers, 80U);
}

TEST(TrainingGenerators, ContradictionsAreRefused) {
    expectRefusal(trainingJobOf("transformer[model=gpt2,weights=1B]"), "either 'model' or 'weights'");
    expectRefusal(trainingJobOf("transformer[steps=1,tokens=1T]"), "either 'steps' or 'tokens'");
    expectRefusal(trainingJobOf("transformer[tokens=many]"), "'tokens' must be a number");
    expectRefusal(trainingJobOf("transformer[width=1000,heads=16]"), "does not divide");
    expectRefusal(trainingJobOf("transformer[expertsPerToken=2]"), "more than experts");
    expectRefusal(trainingJobOf("training[targetLoss=1]"), "needs a model that learns");
    expectRefusal(trainingJobOf("training[throughput=1,forward=1s]"), "either 'throughput'");
}

TEST(TrainingGenerators, GivenValuesReplaceThoseOfTheModel) {
    const TimedModel vgg = std::get<TimedModel>(trainingJobOf("training[model=vgg-16,samples=32,throughput=16]")->model);
    EXPECT_DOUBLE_EQ(vgg.forward + vgg.backward, 2);
    const TrainingJob digits = *trainingJobOf("training[model=digits,forward=0s,backward=1s]");
    EXPECT_TRUE(digits.learning && digits.batch);
    EXPECT_EQ(std::get<TimedModel>(digits.model).backward, 1);
    const TrainingJob longer = *trainingJobOf("transformer[model=llama3-405b,sequence=131072,tokens=1B]");
    EXPECT_EQ(longer.batch, 128U);
    EXPECT_EQ(stepsOfTraining(longer, 128), 60U);
}

TEST(TrainingCluster, HasRoomForTheSystem) {
    const auto sizeFor = [](const std::string& job, const std::string& system) {
        return clusterForTraining(*trainingJobOf(job), *parseSpec(system)).arguments.front().second;
    };
    EXPECT_EQ(sizeFor("transformer[model=llama3-70b]", "megatron"), "2");  // 16 bytes a weight are 1.13 TB
    EXPECT_EQ(sizeFor("transformer[model=llama3-70b]", "megatron[tensor=8,pipeline=4,data=4,spares=2]"), "18");
    EXPECT_EQ(sizeFor("training", "ddp[workers=6,spares=1]"), "7");
    EXPECT_EQ(sizeFor("transformer", "megatron[tensor=x,gpus=1e30]"), "1");
}

TEST(Roofline, FollowsMeasuredProductsOnAnA100) {
    LOOM_NEEDS_SHARED("cases/gpu/gemm-a100.csv");
    std::ifstream file(test::sharedFolder() / "cases/gpu/gemm-a100.csv");
    const Gpu& gpu = *findGpu("a100");
    std::string line;
    std::getline(file, line);
    double errors = 0, count = 0;
    while (std::getline(file, line)) {
        std::ranges::replace(line, ',', ' ');
        std::istringstream cells(line);
        double tokens = 0, milliseconds = 0;
        cells >> tokens;
        for (const auto& [inner, outer] : {std::pair(4096.0, 22016.0), {11008.0, 4096.0}, {4096.0, 12288.0}}) {
            cells >> milliseconds;
            const double error =
                std::abs(productTime(gpu, {tokens, inner, outer}, gpu.computeEfficiency) * 1e3 / milliseconds - 1);
            EXPECT_LT(error, 0.35) << line;
            errors += error;
            ++count;
        }
    }
    ASSERT_EQ(count, 30);
    EXPECT_LT(errors / count, 0.1);
}

// Plays the orders with passes of 1 s and 2 s and free messages. 0 if they block each other.
double playedPipeline(const PipelineShape& shape) {
    std::map<std::tuple<std::uint32_t, std::uint32_t, bool>, double> ends;  // by micro-batch, piece and direction
    std::vector<std::uint64_t> next(shape.stages, 0);
    std::vector<double> clocks(shape.stages, 0);
    for (bool moved = true; std::exchange(moved, false);)
        for (std::uint32_t stage = 0; stage < shape.stages; ++stage)
            for (; next[stage] < pipelinePassCount(shape); ++next[stage], moved = true) {
                const PipelinePass pass = pipelinePassAt(shape, stage, next[stage]);
                const std::uint32_t piece = pass.chunk * shape.stages + stage;
                const bool turns = pass.backward && piece + 1 == shape.stages * shape.chunks;
                const auto before = ends.find({pass.microBatch,
                                               turns           ? piece
                                               : pass.backward ? piece + 1
                                                               : piece - 1,
                                               pass.backward && !turns});
                if (before == ends.end() && (pass.backward || piece > 0)) break;
                clocks[stage] = std::max(clocks[stage], before == ends.end() ? 0 : before->second) + (pass.backward ? 2 : 1);
                ends[{pass.microBatch, piece, pass.backward}] = clocks[stage];
            }
    return ends.size() == shape.stages * pipelinePassCount(shape) ? std::ranges::max(clocks) : 0;
}

TEST(PipelineOrder, TakesAndHoldsWhatTheFormulasSay) {
    EXPECT_TRUE(rc::check([] {
        PipelineShape shape{.stages = *rc::gen::inRange(1U, 6U), .chunks = *rc::gen::inRange(1U, 4U)};
        shape.microBatches = shape.chunks > 1 ? shape.stages * *rc::gen::inRange(1U, 4U) : *rc::gen::inRange(1U, 12U);
        shape.schedule = *rc::gen::element(PipelineSchedule::gpipe, PipelineSchedule::oneForwardOneBackward);
        RC_ASSERT(std::abs(playedPipeline(shape) - 3.0 * shape.microBatches * shape.chunks * (1 + pipelineBubble(shape))) < 1e-9);
        for (std::uint32_t stage = 0; stage < shape.stages; ++stage) {
            std::uint64_t held = 0, most = 0;
            for (std::uint64_t i = 0; i < pipelinePassCount(shape); ++i)
                most = std::max(most, pipelinePassAt(shape, stage, i).backward ? --held : ++held);
            RC_ASSERT(most == maxChunksHeld(shape, stage));
        }
    }));
    EXPECT_EQ(maxChunksHeld({4, 8, 2}, 0), 11U);
    EXPECT_EQ(maxChunksHeld({4, 4, 2}, 3), 8U);
}

// Korthikanti et al. 2022, table 2.
TEST(GpuMemory, IsThePublishedFormula) {
    const auto memoryUnder = [](std::uint32_t gpus, const std::string& split) {
        return gpuMemoryOf(
            *setupOf("model=gpt3-175b", "gpu=a100,memory=0", gpus, "fusedAttention=false,microBatch=1,chunks=1," + split));
    };
    const double sbh = 2048.0 * 12288, scores = 5.0 * 96 * 2048 / 12288;
    EXPECT_EQ(memoryUnder(1, "recompute=none").layerActivations, sbh * (34 + scores));
    EXPECT_EQ(memoryUnder(8, "recompute=none,tensor=8,sequenceParallel=false").layerActivations, sbh * (10 + (24 + scores) / 8));
    EXPECT_EQ(memoryUnder(8, "recompute=none,tensor=8").layerActivations, sbh * (34 + scores) / 8);
    EXPECT_EQ(memoryUnder(8, "recompute=selective,tensor=8").layerActivations, sbh * 34 / 8);
    EXPECT_EQ(memoryUnder(8, "recompute=full,tensor=8,sequenceParallel=false").layerActivations, sbh * 2);
    EXPECT_EQ(memoryUnder(8, "recompute=full,tensor=8").layerActivations, sbh * 2 / 8);
    const double weights = (12 * 12 * 12288.0 + 51200) * 12288 / 8;
    EXPECT_EQ(memoryUnder(64, "tensor=8,pipeline=8").states(), 16 * weights);  // Rajbhandari et al. 2020, figure 1
    EXPECT_EQ(memoryUnder(1024, "tensor=8,pipeline=8,data=16").states(), (4 + 12.0 / 16) * weights);
}

// Both projections and their product: 8 + 5 + 6 x 3.5 times the width.
TEST(GpuMemory, AGatedBlockKeepsSixBytesAUnit) {
    const Result<TransformerSetup> setup = setupOf("model=llama3-8b", "", 8, "tensor=8,microBatch=1,recompute=none");
    ASSERT_TRUE(setup.ok());
    EXPECT_EQ(gpuMemoryOf(*setup).layerActivations, 8192.0 * 4096 * 34 / 8);
}

// The H100 recipes of Megatron-Bridge, and the benchmarks of llm-foundry (MPT-7B) and torchtitan (on cards of 95 GiB).
TEST(GpuMemory, SplitsThatReallyRanFit) {
    const std::tuple<const char*, const char*, std::uint32_t, const char*> runs[]{
        {"model=llama3-8b,batch=128", "", 8, "tensor=1,pipeline=1,context=2,microBatch=1,zero=1,recompute=none"},
        {"model=llama3-405b,batch=512", "", 1024, "tensor=8,pipeline=8,context=2,chunks=8,microBatch=1,zero=1,recompute=none"},
        {"layers=32,width=4096,heads=32,vocabulary=50368,sequence=2048,batch=48", "", 8,
         "tensor=1,pipeline=1,context=1,microBatch=6,zero=3,recompute=none"},
        {"model=llama3-70b,batch=512", "memory=95GiB", 256,
         "tensor=8,pipeline=1,microBatch=16,zero=3,recompute=full,precision=8"}};
    for (const auto& [model, cluster, gpus, split] : runs) {
        const Result<TransformerSetup> setup = setupOf(model, cluster, gpus, split);
        EXPECT_TRUE(setup.ok()) << setup.error().text();
    }
}

TEST(SplitSearch, SpreadsWholeExpertsOverTensorRanksWhereDataRanksAreTooFew) {
    const Result<TransformerSetup> setup = setupOf("model=mixtral-8x7b", "memory=0", 16, "tensor=2,pipeline=2,expert=8");
    ASSERT_TRUE(setup.ok()) << setup.error().text();
    EXPECT_EQ(setup->split.data, 4U);
    EXPECT_EQ(stageWeightsOf(*setup).experts, 16 * 3.0 * 4096 * 14336);  // one expert of each of 16 layers
    EXPECT_EQ(stepModelOf(*setup).messages.expertGradientBytes, 0);
    expectRefusal(setupOf("model=mixtral-8x7b", "memory=0", 8, "pipeline=2,expert=8"), "pipeline x expert needs 16 GPUs");
}

TEST(GroupTimes, AnAllReduceGoesInsideAndBetweenServers) {
    const GpuCluster cluster = clusterWith("inside=300GBps,port=50GBps,latency=0,insideLatency=0");
    EXPECT_NEAR(groupAllReduceTime(cluster, {128, 1}, 1e9), 2 * 7.0 / 8 / 300 + 2 * 15.0 / 16 / 8 / 50, 1e-12);
    EXPECT_NEAR(groupAllReduceTime(cluster, {16, 8}, 1e9), 2 * 15.0 / 16 / 50, 1e-12);
}

// Narayanan et al. 2021, table 1. Nothing is fitted.
TEST(StepModel, MeetsMegatronsTenRows) {
    const std::tuple<const char*, int, int, std::uint32_t, double> rows[]{
        {"1.7b", 1, 1, 32, 137},    {"3.6b", 2, 1, 64, 138},  {"7.5b", 4, 1, 128, 142},  {"18b", 8, 1, 256, 135},
        {"39b", 8, 2, 512, 138},    {"76b", 8, 4, 1024, 140}, {"146b", 8, 8, 1536, 148}, {"310b", 8, 16, 1920, 155},
        {"530b", 8, 35, 2520, 163}, {"1t", 8, 64, 3072, 163}};
    for (const auto& [name, tensor, pipeline, gpus, teraflops] : rows) {
        const Result<TransformerSetup> setup = setupOf(
            std::string("model=gpt-") + name, "gpu=a100", gpus,
            "recompute=full,fusedAttention=false,sequenceParallel=false,overlap=0,zero=0,counting=whole,chunks=1,tensor=" +
                std::to_string(tensor) + ",pipeline=" + std::to_string(pipeline));
        ASSERT_TRUE(setup.ok()) << setup.error().text();
        EXPECT_NEAR(stepModelOf(*setup).hardwareRate / 1e12, teraflops, 0.15 * teraflops) << name;
    }
}

// The Llama 3 Herd of Models, table 4. The H100's sustained efficiency is calibrated on the first row.
TEST(StepModel, PredictsLlamasOtherRows) {
    const std::string split = "tensor=8,pipeline=16,chunks=8,microBatch=1";
    const Result<TransformerSetup> first = setupOf("model=llama3-405b", "", 8192, split + ",data=64");
    EXPECT_NEAR(*efficiencyForRate(*first, 430e12), first->productEfficiency(), 0.005);
    EXPECT_FALSE(efficiencyForRate(*first, 1e15).ok());
    EXPECT_NEAR(teraflopsOf(setupOf("model=llama3-405b", "", 16384, split + ",data=128")), 400, 0.08 * 400);
    // Meta masks attention between the documents of a sequence (section 3.2), so its kernels do less than the causal ones that
    // the default stands for.
    const auto longRate = [&](const std::string& more) {
        return teraflopsOf(setupOf("model=llama3-405b,sequence=131072", "", 16384, split + ",context=16" + more));
    };
    EXPECT_NEAR(longRate(",attentionEfficiency=0.5"), 380, 0.08 * 380);
    EXPECT_GT(longRate(""), 0.85 * 380);  // the low end of the band that plans state
}

// Megatron-Bridge, docs/performance-summary.md, 25.11.
TEST(StepModel, PredictsRunsInEightBits) {
    EXPECT_NEAR(teraflopsOf(setupOf("model=llama3-70b,batch=128", "", 64, "precision=8,tensor=4,pipeline=8,chunks=5")), 719,
                0.1 * 719);
    EXPECT_NEAR(
        teraflopsOf(setupOf("model=llama3-405b,batch=512", "", 1024, "precision=8,tensor=8,pipeline=8,context=2,chunks=8")), 737,
        0.1 * 737);
}

struct PublishedRun {
    bool unseen = false;
    std::string family;  // the model without its batch, the GPU, and the precision
    std::uint32_t gpus = 0;
    const PublishedErrors* kind = nullptr;
    double ratio = 0;  // of the real time to the predicted one
};

std::vector<PublishedRun> publishedRuns() {
    std::vector<PublishedRun> runs;
    std::ifstream file(test::sourcePath("tests/core/features/training/model/published_runs.tsv"));
    for (std::string line; std::getline(file, line);) {
        if (line.starts_with('#')) continue;
        std::string source, use, model, cluster, split;
        std::uint32_t gpus = 0;
        double seconds = 0;
        std::istringstream(line) >> source >> use >> model >> cluster >> gpus >> split >> seconds;
        // The runs took place, whatever the formula of memory says of them.
        const Result<TransformerSetup> setup =
            setupOf(model, std::regex_replace(cluster, std::regex(",memory=[^,]*"), "") + ",memory=0", gpus, split);
        EXPECT_TRUE(setup.ok()) << line << ": " << setup.error().text();
        if (!setup) continue;
        const std::string family = source + cluster + std::regex_replace(model, std::regex(",batch=[0-9]+"), "");
        runs.push_back({use == "unseen", family + (split.find("precision=8") == std::string::npos ? "" : " fp8"), gpus,
                        &publishedErrorsOf(*setup), seconds / stepModelOf(*setup).time});
    }
    return runs;
}

void expectErrorsAsStated(const PublishedErrors& stated, const std::vector<double>& all, std::vector<double> unseen) {
    const auto inside = std::ranges::count_if(all, [&](double ratio) { return ratio >= stated.low && ratio <= stated.high; });
    EXPECT_GE(static_cast<double>(inside), 0.9 * static_cast<double>(all.size())) << stated.kind << ", of " << all.size();
    ASSERT_FALSE(unseen.empty()) << stated.kind;
    EXPECT_EQ(stated.unseenRuns, static_cast<int>(unseen.size())) << stated.kind;
    for (double& ratio : unseen) ratio = 100 * std::abs(1 / ratio - 1);
    std::ranges::sort(unseen);
    EXPECT_NEAR(stated.medianPercent, (unseen[(unseen.size() - 1) / 2] + unseen[unseen.size() / 2]) / 2, 0.5) << stated.kind;
}

TEST(StepModel, PublishedRunsLieInTheBandsThatPlansState) {
    const std::vector<PublishedRun> runs = publishedRuns();
    std::map<const PublishedErrors*, std::pair<std::vector<double>, std::vector<double>>> byKind;
    std::vector<double> afterMeasuring;
    for (const PublishedRun& run : runs) {
        byKind[run.kind].first.push_back(run.ratio);
        if (run.unseen) byKind[run.kind].second.push_back(run.ratio);
        for (const PublishedRun& measured : runs)
            if (run.unseen && measured.family == run.family && measured.gpus != run.gpus)
                afterMeasuring.push_back(run.ratio / measured.ratio);
    }
    EXPECT_EQ(byKind.size(), 4U);
    for (const auto& [kind, ratios] : byKind) expectErrorsAsStated(*kind, ratios.first, ratios.second);
    expectErrorsAsStated(kErrorsAfterMeasuring, afterMeasuring, afterMeasuring);
}

TEST(StepModel, ExpertsAndShardsCostMessages) {
    const auto stepUnder = [](const std::string& split) {
        return stepModelOf(*setupOf("model=mixtral-8x7b", "memory=0", 64, "tensor=1,pipeline=1,context=1,microBatch=1," + split));
    };
    EXPECT_EQ(stepUnder("expert=1").terms.expert, 0);
    EXPECT_EQ(stepUnder("expert=8").messages.expert.bytes, 2.0 * 4096 * 4096 * 2);
    EXPECT_GT(stepUnder("expert=8,imbalance=2").time, 1.5 * stepUnder("expert=8").time);
    EXPECT_DOUBLE_EQ(stepUnder("expert=8,zero=3").messages.gradientTime, 1.5 * 16 * stepUnder("expert=8").messages.gradientTime);
}

TEST(SplitSearch, WhatItChoosesDividesFitsAndStaysBelowThePeak) {
    EXPECT_TRUE(rc::check([] {
        const KnownTransformer known = knownTransformers()[*rc::gen::inRange<std::size_t>(0, knownTransformers().size())];
        SplitRequest request{known.shape, clusterWith("gpu=" + *rc::gen::element<std::string>("h100", "b200")),
                             *rc::gen::inRange(1U, 3000U), *rc::gen::inRange(1U, 3000U), *rc::gen::arbitrary<bool>()};
        request.wishes.tensor = *rc::gen::element(1U, 4U);
        const Result<TransformerSetup> setup = chooseSplit(request);
        if (!setup) return;
        RC_ASSERT(checkSplit(*setup).ok() && checkGpuMemory(*setup).ok());
        RC_ASSERT(setup->split.gpus() <= request.gpus && setup->split.tensor == request.wishes.tensor);
        RC_ASSERT(std::abs(1.0 * setup->split.batch - request.batch) <= (request.roughBatch ? kBatchLeeway * request.batch : 0));
        const StepModel step = stepModelOf(*setup);
        RC_ASSERT(step.mfu > 0 && step.mfu <= step.hfu && step.hfu < setup->productEfficiency());
    }));
}

TEST(SplitSearch, SaysWhyThereIsNone) {
    expectRefusal(setupOf("model=llama3-70b", "", 8, "tensor=8,zero=0"), "the largest term is the optimiser");
    expectRefusal(setupOf("model=llama3-8b,sequence=1048576", "", 8, "context=1,recompute=none"),
                  "the largest term is the activations");
    expectRefusal(setupOf("model=llama3-70b", "", 64, "tensor=3"), "does not divide the model's 64 heads");
    expectRefusal(setupOf("model=llama3-70b", "", 64, "tensor=8,pipeline=16"), "needs 128 GPUs");
    expectRefusal(setupOf("model=llama3-70b,batch=100", "", 64, "data=8"), "does not divide the batch");
    expectRefusal(setupOf("model=gpt2", "gpu=a100", 8, "precision=8"), "no 8-bit");
    expectRefusal(setupOf("model=gpt2", "", 8, "expert=2"), "needs a model with experts");
}

// The right values are means of simulated runs, by a program that shares no code with this one.
TEST(Goodput, MeetsSimulatedRunsOnLlamasCluster) {
    EXPECT_NEAR(goodputOf({}, 2048).mtbf / 3600, 3.093, 0.001);
    EXPECT_NEAR(goodputOf({.save = 5, .restart = 300, .interval = 600}, 2048).useful, 0.9395, 0.01);
    EXPECT_NEAR(goodputOf({.interval = 1800}, 2048).useful, 0.8583, 0.012);
    for (const auto& [spares, waiting] : {std::pair(4U, 0.442), {8U, 0.1332}, {12U, 0.0159}, {16U, 0.0005}})
        EXPECT_NEAR(goodputOf({.interval = 840, .spares = spares}, 2048).waiting, waiting, 0.01);
    EXPECT_NEAR(sparesNeeded({}, 2048, 0.01), 13, 1);
}

TEST(Goodput, SharesAddUpAtEveryExtreme) {
    for (const double mttf : {0.0, 1.0, 1e7})
        for (const double save : {0.0, 30.0, 1e9})
            for (const std::optional<double> interval : {std::optional<double>(), {600.0}, {HUGE_VAL}}) {
                const Goodput each = goodputOf({.serverMttf = mttf, .save = save, .interval = interval, .spares = 1}, 100);
                EXPECT_NEAR(each.useful + each.repeated + each.saving + each.restarting + each.waiting, 1, 1e-9);
                EXPECT_GE(std::min({each.useful, each.repeated, each.saving}), 0);
            }
}

}  // namespace
}  // namespace loom
