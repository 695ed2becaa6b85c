// The generators `transformer` and `training`.
#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>

#include "core/base/typed_text.h"
#include "core/base/unused_params.h"
#include "core/features/training/learning/learner.h"
#include "core/features/training/model/training_cluster.h"
#include "core/features/training/model/training_job.h"
#include "core/features/training/model/transformer.h"
#include "core/features/training/workload/model_config.h"
#include "core/features/training/workload/training_jobs.h"
#include "core/io/archive/run_schema.h"
#include "core/workloads/generator.h"

namespace loom {

namespace {

constexpr double kMaxTrainingSteps = 1e12, kLargestBatch = 1e8;

template <class Models>
std::vector<std::string> modelNamesAfter(std::vector<std::string> names, const Models& models) {
    for (const auto& model : models) names.emplace_back(model.name);
    return names;
}

template <class Value>
void takeIfGiven(const Params& params, const char* name, Value& value) {
    if (params.has(name)) value = static_cast<Value>(params.number(name));
}

// Parses an optional count. In "70B" the B means billions and not bytes, and in "350m" the m means millions.
Result<std::optional<double>> largeCountOf(const Params& params, const std::string& name, double least, double most) {
    std::string text = lowerCase(params.text(name));
    if (text.empty()) return std::optional<double>();
    for (const auto& [word, prefix] : {std::pair<std::string, const char*>("million", "M"),
                                       {"billion", "G"},
                                       {"trillion", "T"},
                                       {"m", "M"},
                                       {"b", "G"},
                                       {"p", "P"}})
        if (text.ends_with(word)) text.replace(text.size() - word.size(), word.size(), prefix);
    const Result<double> count = parseQuantity(text, Dimension::number);
    if (!count || *count < least || *count > most)
        return failure("parameter '%1' must be a number in %2..%3, such as 350M, 70B or 1.5T, not '%4'",
                       {name, formatNumber(least), formatNumber(most), params.text(name).substr(0, 40)});
    return std::optional(*count);
}

// Sequences of as many tokens a step as models of this size are trained on: Brown et al. 2020, table 2.1, and Llama 3.
std::uint32_t usualBatchOf(const Transformer& model) {
    const double weights = totalWeights(model);
    return (weights < 1e9 ? 1U << 19 : weights < 3e10 ? 1U << 22 : 1U << 24) / model.sequence;
}

// The file states the longest sequence that the model takes. Models are trained on much shorter ones for most of the time.
Result<KnownTransformer> transformerOfConfig(const Params& params, const JobSources& sources, Messages& warnings) {
    constexpr std::uint32_t kUsualSequence = 4096;
    const std::string& path = params.text("config");
    if (params.text("model") != "own" || !params.text("weights").empty())
        return failure("give one of 'config', 'model' and 'weights'");
    if (!sources.read || !namesJobFile(path)) return failure("parameter 'config' must be a path, such as config.json");
    const Result<std::string> text = sources.read(path);
    if (!text) return text.error();
    Result<ModelConfig> config = parseModelConfig(*text, sources.revision);
    if (!config) return config.error().in(path);
    warnings = std::move(config->warnings);
    Transformer& shape = config->shape;
    if (shape.sequence == 0 || shape.sequence > kUsualSequence) {
        shape.sequence = kUsualSequence;
        if (!params.has("sequence"))
            warnings.push_back(Message("sequences of 4096 tokens are assumed; 'sequence' sets another length"));
    }
    return KnownTransformer{config->name, shape, usualBatchOf(shape)};
}

// The base shape, which the other parameters then change.
Result<KnownTransformer> transformerToStartFrom(const Params& params) {
    const Result<std::optional<double>> weights = largeCountOf(params, "weights", 3e7, 1e13);
    if (!weights) return weights.error();
    for (const KnownTransformer& known : knownTransformers()) {
        if (known.name != params.text("model")) continue;
        if (*weights) return failure("give either 'model' or 'weights'");
        return known;
    }
    if (*weights) {
        for (const char* name : {"layers", "width", "feedForward", "experts"})
            if (params.has(name)) return failure("give either 'weights' or a shape, such as '%1'", {name});
        const Transformer shape = transformerOfWeights(**weights);
        return KnownTransformer{"transformer", shape, usualBatchOf(shape)};
    }
    Transformer shape{.layers = 12, .width = 1024, .vocabulary = 51200, .sequence = 2048};
    takeIfGiven(params, "layers", shape.layers);
    takeIfGiven(params, "width", shape.width);
    shape.heads = std::max(1U, shape.width / 128);
    while (shape.width % shape.heads != 0) --shape.heads;
    takeIfGiven(params, "heads", shape.heads);
    shape.keyHeads = shape.heads;
    shape.feedForward = 4 * shape.width;
    return KnownTransformer{"transformer", shape, usualBatchOf(shape)};
}

Result<SystemJob> buildTransformerJob(const std::string& /*name*/, const Params& params, const JobSources& sources) {
    Messages warnings;
    const Result<KnownTransformer> start =
        params.text("config").empty() ? transformerToStartFrom(params) : transformerOfConfig(params, sources, warnings);
    if (!start) return start.error();
    Transformer model = start->shape;
    const std::pair<const char*, std::uint32_t*> sizes[]{{"layers", &model.layers},
                                                         {"width", &model.width},
                                                         {"heads", &model.heads},
                                                         {"keyHeads", &model.keyHeads},
                                                         {"feedForward", &model.feedForward},
                                                         {"vocabulary", &model.vocabulary},
                                                         {"sequence", &model.sequence},
                                                         {"experts", &model.experts},
                                                         {"expertsPerToken", &model.expertsPerToken},
                                                         {"headWidth", &model.headWidth},
                                                         {"valueHeadWidth", &model.valueHeadWidth},
                                                         {"queryRank", &model.queryRank},
                                                         {"keyValueRank", &model.keyValueRank},
                                                         {"sharedExperts", &model.sharedExperts},
                                                         {"denseLayers", &model.denseLayers},
                                                         {"denseFeedForward", &model.denseFeedForward},
                                                         {"slidingWindow", &model.slidingWindow},
                                                         {"slidingLayers", &model.slidingLayers}};
    for (const auto& [name, size] : sizes) takeIfGiven(params, name, *size);
    if (!params.has("keyHeads") && start->shape.keyHeads == start->shape.heads) model.keyHeads = model.heads;
    if (!params.has("slidingLayers") && start->shape.slidingLayers == 0 && model.slidingWindow > 0)
        model.slidingLayers = model.layers;
    if (params.text("gated") != "auto") model.gated = params.text("gated") == "true";
    if (params.text("tied") != "auto") model.tied = params.text("tied") == "true";
    if (const Status sound = checkTransformer(model); !sound) return sound.error();

    const double tokensOfStep = static_cast<double>(start->batch) * start->shape.sequence;
    auto batch = static_cast<std::uint32_t>(std::max(1.0, std::round(tokensOfStep / model.sequence)));
    takeIfGiven(params, "batch", batch);
    TrainingJob job{.name = start->name, .model = model, .batch = batch, .roughBatch = !params.has("batch")};
    const Result<std::optional<double>> tokens = largeCountOf(params, "tokens", 1, 1e16);
    if (!tokens) return tokens.error();
    if (*tokens && params.has("steps")) return failure("give either 'steps' or 'tokens'");
    job.tokens = *tokens;
    if (!job.tokens) job.steps = params.has("steps") ? static_cast<std::uint64_t>(params.integer("steps")) : 10;
    SystemJob made = jobOfForm(std::make_shared<const TrainingJob>(std::move(job)));
    made.warnings = std::move(warnings);
    return made;
}

RegistryEntry transformerEntry() {
    const std::vector<std::string> yesOrNo{"auto", "true", "false"};
    return {
        "transformer",
        "the training of a transformer language model, by its shape",
        "Narayanan et al., SC 2021",
        {choiceParam("model", modelNamesAfter({"own"}, knownTransformers()),
                     "a known shape, which the other parameters change; own is like GPT's"),
         textParam("weights", "", "in place of a shape: one like Llama 3's with so many weights, such as 70B"),
         integerParam("steps", "", 1, kMaxTrainingSteps, "steps of the optimiser; empty = 10"),
         textParam("tokens", "", "in place of steps: the tokens to train on, such as 15T"),
         integerParam("batch", "", 1, kLargestBatch,
                      "batch size in sequences; empty = about as many tokens as is usual for the model"),
         integerParam("sequence", "", 1, 1 << 24, "tokens of a sequence"),
         integerParam("layers", "", 1, 4096, "layers of attention and feed-forward block"),
         integerParam("width", "", 1, 1 << 20, "hidden size of the model"),
         integerParam("heads", "", 1, 1 << 14, "attention heads"),
         integerParam("keyHeads", "", 1, 1 << 14, "heads of keys and values"),
         integerParam("feedForward", "", 1, 1 << 22, "inner width of a feed-forward block"),
         integerParam("vocabulary", "", 1, 1 << 24, "vocabulary size"),
         integerParam("experts", "", 1, 4096, "feed-forward blocks of a layer"),
         integerParam("expertsPerToken", "", 1, 4096, "experts to which each token is routed (top-k)"),
         integerParam("headWidth", "", 0, 1 << 14, "dimension of a query or key in one head; empty = width / heads")
             .since(kWithSites),
         integerParam("valueHeadWidth", "", 0, 1 << 14, "dimension of a value in one head; empty = headWidth").since(kWithSites),
         integerParam("queryRank", "", 0, 1 << 20, "latent attention: dimension of the compressed queries").since(kWithSites),
         integerParam("keyValueRank", "", 0, 1 << 20, "latent attention: dimension of the compressed keys and values")
             .since(kWithSites),
         integerParam("sharedExperts", "", 0, 4096, "shared experts, to which every token is routed").since(kWithSites),
         integerParam("denseLayers", "", 0, 4096, "layers that have one feed-forward block in place of experts")
             .since(kWithSites),
         integerParam("denseFeedForward", "", 0, 1 << 22, "inner width of the block of such a layer").since(kWithSites),
         integerParam("slidingWindow", "", 0, 1 << 24, "tokens that a layer with a sliding window attends to").since(kWithSites),
         integerParam("slidingLayers", "", 0, 4096, "layers with a sliding window; empty = all, if there is a window")
             .since(kWithSites),
         choiceParam("gated", yesOrNo, "a feed-forward block has three matrices, not two"),
         choiceParam("tied", yesOrNo, "input and output share one embedding"),
         textParam("config", "", "in place of a shape: the path of a model's config.json, as Hugging Face has it")
             .since(kWithSites)}};
}

// Images a second on one P100, from TensorFlow's benchmarks of 2017 (docs_src/performance/benchmarks.md, DGX-1, synthetic data).
// ResNet-101 is not among them: its time lies halfway between its neighbours'.
struct ImageModel {
    const char* name;
    double weights;
    std::uint32_t layers, samples;
    double throughput;
};
constexpr ImageModel kImageModels[]{{"resnet-50", 25.6e6, 54, 64, 219},    {"resnet-101", 44.5e6, 105, 64, 129},
                                    {"resnet-152", 60.2e6, 156, 64, 91.8}, {"inception-v3", 23.8e6, 95, 64, 142},
                                    {"vgg-16", 138e6, 16, 64, 154},        {"alexnet", 61e6, 8, 512, 2987}};

std::optional<Learning> learningOf(const Params& params, std::uint64_t seed) {
    const std::string& word = params.text("learn") == "none" ? params.text("model") : params.text("learn");
    if (word != "digits" && word != "quadratic") return std::nullopt;
    Learning learning{.model = word == "digits" ? Learning::Model::digits : Learning::Model::quadratic,
                      .rate = params.number("rate"),
                      .width = static_cast<std::uint32_t>(params.integer("width")),
                      .seed = seed};
    if (params.has("targetLoss")) learning.targetLoss = params.number("targetLoss");
    return learning;
}

// The backward pass takes twice as long as the forward pass, unless both are given.
TimedModel timedModelOf(const Params& params, const ImageModel& known, double bytesPerWeight) {
    TimedModel model{
        .weights = known.weights, .bytesPerWeight = bytesPerWeight, .layers = known.layers, .samples = known.samples};
    takeIfGiven(params, "weights", model.weights);
    takeIfGiven(params, "bytesPerWeight", model.bytesPerWeight);
    takeIfGiven(params, "layers", model.layers);
    takeIfGiven(params, "samples", model.samples);
    double throughput = known.throughput;
    takeIfGiven(params, "throughput", throughput);
    model.forward = params.has("backward") ? params.number("backward") / 2 : model.samples / throughput / 3;
    takeIfGiven(params, "forward", model.forward);
    model.backward = 2 * model.forward;
    takeIfGiven(params, "backward", model.backward);
    model.update = params.number("update");
    if (params.has("speed")) model.speed = params.number("speed");
    return model;
}

Result<SystemJob> buildTimedTrainingJob(const std::string& /*name*/, const Params& params, const JobSources& sources) {
    if (params.has("throughput") && (params.has("forward") || params.has("backward")))
        return failure("give either 'throughput' or 'forward' and 'backward'");
    TrainingJob job{.name = params.text("model"), .model = TimedModel{}, .learning = learningOf(params, sources.seed)};
    if (params.has("targetLoss") && !job.learning) return failure("'targetLoss' needs a model that learns: set 'learn'");
    const auto* known = std::find_if(std::begin(kImageModels), std::end(kImageModels),
                                     [&job](const ImageModel& model) { return model.name == job.name; });
    if (known != std::end(kImageModels)) {
        job.model = timedModelOf(params, *known, 4);
    } else {
        // Six flop for each weight and sample, on a core of 1 Gflop/s.
        const auto weights = static_cast<double>(learnerWeights(*job.learning));
        job.model = timedModelOf(params, {"", weights, job.name == "digits" ? 2U : 1U, 16, 1e9 / (6 * weights)}, 8);
        job.batch = 64;  // for any number of workers, which then learn the same
    }
    if (params.has("batch")) job.batch = static_cast<std::uint32_t>(params.integer("batch"));
    job.steps = params.has("steps") ? static_cast<std::uint64_t>(params.integer("steps")) : job.learning ? 200 : 20;
    job.statesLayers = params.has("layers");
    SystemJob made = jobOfForm(std::make_shared<const TrainingJob>(job));
    if (!job.learning) warnOfUnusedParams(params, {"rate", "width"}, "learn", made.warnings);
    return made;
}

RegistryEntry timedTrainingEntry() {
    std::vector<std::string> models = modelNamesAfter({}, kImageModels);
    models.insert(models.end(), {"digits", "quadratic"});
    return {
        "training",
        "the training of any model, by its times on one worker; a small model may really learn",
        "",
        {choiceParam("model", models, "an image model with its times on a P100, or a small model that really learns"),
         integerParam("steps", "", 1, kMaxTrainingSteps, "steps of the optimiser; empty = 20, or 200 where a model learns"),
         integerParam("samples", "", 1, 1e6, "batch size of one worker, to which the times refer"),
         integerParam("batch", "", 1, kLargestBatch,
                      "global batch size; empty = it grows with the workers, or 64 for a small model"),
         numberParam("weights", "", 1, 1e13, "weights of the model"),
         numberParam("bytesPerWeight", "", 0.01, 16, "bytes in which a weight or its gradient is sent"),
         integerParam("layers", "", 1, 1e5, "layers, of equal size and time"),
         numberParam("throughput", "", 1e-6, 1e12, "samples a second on one worker, in place of forward and backward"),
         timeParam("forward", "", "time of the forward pass, s"),
         timeParam("backward", "", "time of the backward pass, s; empty = twice the forward pass"),
         timeParam("update", "0", "time of the optimiser in a step, s"),
         choiceParam("learn", {"none", "digits", "quadratic"}, "a small model that really learns in the steps of the timed one"),
         numberParam("rate", "0.5", 1e-9, 1e3, "learning rate of gradient descent"),
         integerParam("width", "32", 1, 4096, "hidden units of the digit network, or dimensions of the quadratic"),
         numberParam("targetLoss", "", 0, 1e12, "the loss whose time is reported"),
         quantityParam("speed", "", Dimension::speed, 1e-6, 1e21,
                       "speed of the node to which the times refer; empty = 1 Gflop/s, or the peak of the cluster's type of GPU")
             .since(kWithSlotSharing)}};
}

}  // namespace

std::vector<Generator> trainingGenerators() {
    const auto fit = [](const SystemJob& job, const Spec& system) -> std::optional<Spec> {
        return clusterForTraining(**job.get<TrainingJob>(), system);
    };
    return {{.entry = transformerEntry(),
             .buildJob = buildTransformerJob,
             .fileParameter = "config",
             .readsFile = isModelConfig,
             .defaults = {.system = "megatron", .fittingPlatform = fit}},
            {.entry = timedTrainingEntry(),
             .buildJob = buildTimedTrainingJob,
             .defaults = {.system = "ddp", .fittingPlatform = fit}}};
}

}  // namespace loom
