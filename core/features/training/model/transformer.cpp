#include "core/features/training/model/transformer.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/portable.h"

namespace loom {

namespace {

// Brown et al. 2020, with the vocabulary padded as in Narayanan et al. 2021.
Transformer gptShape(std::uint32_t layers, std::uint32_t width, std::uint32_t heads) {
    return {layers, width, heads, heads, 4 * width, 51200, 2048};
}

// The Llama 3 Herd of Models, 2024, table 3.
Transformer llamaShape(std::uint32_t layers, std::uint32_t width, std::uint32_t feedForward) {
    const std::uint32_t heads = width / 128;
    return {layers, width, heads, std::min(heads, 8U), feedForward, 128256, 8192, 1, 1, true, false};
}

}  // namespace

// DeepSeek-V2 (arXiv 2405.04434), section 2.1. The part of a key that is wider than a value carries the position, and all
// heads share it.
std::array<LatentProjection, 4> latentProjections(const Transformer& model, double tensor) {
    const double width = model.width, position = std::max(0.0, model.queryWidth() - model.valueWidth()) / model.heads;
    const double keysAndValues = model.queryWidth() - position * model.heads + model.valueWidth();
    return {{{width, model.queryRank + model.keyValueRank + position},
             {model.queryRank > 0 ? model.queryRank : width, model.queryWidth() / tensor},
             {static_cast<double>(model.keyValueRank), keysAndValues / tensor},
             {model.valueWidth() / tensor, width}}};
}

double attentionWeights(const Transformer& model) {
    if (model.keyValueRank == 0)
        return 2.0 * model.width * model.attentionWidth() * (1 + static_cast<double>(model.keyHeads) / model.heads);
    double weights = 0;
    for (const auto [inner, outer] : latentProjections(model, 1)) weights += inner * outer;
    return weights;
}

double attendedSequence(const Transformer& model) {
    const double sequence = model.sequence, window = std::min(model.slidingWindow, model.sequence);
    const double share = window > 0 ? static_cast<double>(model.slidingLayers) / model.layers : 0;
    return (1 - share) * sequence + share * window * (2 - window / sequence);
}

double expertWeights(const Transformer& model) { return (model.gated ? 3.0 : 2.0) * model.width * model.feedForward; }

double sharedWeights(const Transformer& model) {
    return attentionWeights(model) + (model.gated ? 3.0 : 2.0) * model.width * model.sharedFeedForward();
}

double layerWeights(const Transformer& model) {
    return sharedWeights(model) + model.expertShare() * model.experts * expertWeights(model);
}

double embeddingWeights(const Transformer& model) { return static_cast<double>(model.vocabulary) * model.width; }

double totalWeights(const Transformer& model) {
    // A GPT also has biases, and learns an embedding of the positions: Narayanan et al. 2021, equation 2.
    const double ofGpt = model.gated ? 0 : (13.0 * model.layers + model.sequence) * model.width;
    return model.layers * layerWeights(model) + (model.tied ? 1 : 2) * embeddingWeights(model) + ofGpt;
}

double activeWeights(const Transformer& model) {
    return totalWeights(model) -
           expertWeights(model) * (model.layers - model.denseLayers) * (model.experts - model.expertsPerToken);
}

double flopPerToken(const Transformer& model, AttentionCount count, Recomputation recomputation) {
    const double products =
        2 * (sharedWeights(model) + model.expertShare() * model.expertsPerToken * expertWeights(model)) * model.layers;
    const double attention =
        (count == AttentionCount::causal ? 2.0 : 4.0) * attendedSequence(model) * model.attentionWidth() * model.layers;
    const double output = 2 * embeddingWeights(model);  // the input's embedding is looked up, not multiplied
    const double repeated = recomputation == Recomputation::full        ? products + attention
                            : recomputation == Recomputation::selective ? attention
                                                                        : 0;
    return 3 * (products + attention + output) + repeated;
}

Status checkTransformer(const Transformer& model) {
    const auto named = [](const char* name, std::uint32_t value) { return std::string(name) + "=" + std::to_string(value); };
    if (model.headWidth == 0 && model.width % model.heads != 0)
        return failure("%1 does not divide %2; give 'headWidth'", {named("heads", model.heads), named("width", model.width)});
    for (const auto& [name, layers] : {std::pair("denseLayers", model.denseLayers), {"slidingLayers", model.slidingLayers}})
        if (layers > model.layers) return failure("%1 is more than %2", {named(name, layers), named("layers", model.layers)});
    if ((model.denseLayers > 0) != (model.denseFeedForward > 0)) return failure("give both 'denseLayers' and 'denseFeedForward'");
    if (model.slidingLayers > 0 && model.slidingWindow == 0) return failure("'slidingLayers' needs a 'slidingWindow'");
    if (model.queryRank > 0 && model.keyValueRank == 0) return failure("'queryRank' needs a 'keyValueRank'");
    if (model.heads % model.keyHeads != 0)
        return failure("%1 does not divide %2", {named("keyHeads", model.keyHeads), named("heads", model.heads)});
    if (model.expertsPerToken > model.experts)
        return failure("%1 is more than %2", {named("expertsPerToken", model.expertsPerToken), named("experts", model.experts)});
    return Done{};
}

const std::vector<KnownTransformer>& knownTransformers() {
    static const std::vector<KnownTransformer> models{
        {"llama3-8b", llamaShape(32, 4096, 14336), 512},
        {"llama3-70b", llamaShape(80, 8192, 28672), 2048},
        {"llama3-405b", llamaShape(126, 16384, 53248), 2048},
        // Llama 2 and Mixtral: their config.json, as litgpt/config.py of Lightning-AI/litgpt lists them.
        {"llama2-7b", {32, 4096, 32, 32, 11008, 32000, 4096, 1, 1, true, false}, 1024},
        {"llama2-70b", {80, 8192, 64, 8, 28672, 32000, 4096, 1, 1, true, false}, 1024},
        // Mixtral's batch and sequence are assumed; it can take 32,768 and 65,536 tokens.
        {"mixtral-8x7b", {32, 4096, 32, 8, 14336, 32000, 4096, 8, 2, true, false}, 1024},
        {"mixtral-8x22b", {56, 6144, 48, 8, 16384, 32768, 4096, 8, 2, true, false}, 1024},
        {"gpt2", {12, 768, 12, 12, 3072, 50257, 1024}, 512},
        {"gpt3-175b", gptShape(96, 12288, 96), 1536},
        // Narayanan et al. 2021, table 1, as in examples/sc21/run_table_1.sh of NVIDIA/Megatron-LM.
        {"gpt-1.7b", gptShape(24, 2304, 24), 512},
        {"gpt-3.6b", gptShape(30, 3072, 32), 512},
        {"gpt-7.5b", gptShape(36, 4096, 32), 512},
        {"gpt-18b", gptShape(40, 6144, 48), 1024},
        {"gpt-39b", gptShape(48, 8192, 64), 1536},
        {"gpt-76b", gptShape(60, 10240, 80), 1792},
        {"gpt-146b", gptShape(80, 12288, 96), 2304},
        {"gpt-310b", gptShape(96, 16384, 128), 2160},
        {"gpt-530b", gptShape(105, 20480, 128), 2520},
        {"gpt-1t", gptShape(128, 25600, 160), 3072},
        // Korthikanti et al. 2022, table 3.
        {"gpt-22b", gptShape(48, 6144, 64), 4},
    };
    return models;
}

// A layer has about 13 h^2 weights, and there is one for every 102 of the width. Width and layers are round, so that they divide;
// the feed-forward block makes up the difference.
Transformer transformerOfWeights(double weights) {
    const double ideal = portable(std::cbrt(weights * 102 / 13));
    const auto nearest = [](double value, double unit) {
        return static_cast<std::uint32_t>(std::max(1.0, std::round(value / unit)) * unit);
    };
    const std::uint32_t width = nearest(ideal, ideal < 1024 ? 128 : 1024);
    Transformer model = llamaShape(1, width, nearest(3.5 * width, 64));
    if (4 * embeddingWeights(model) > weights) {
        model.tied = true;
        model.vocabulary = 32000;
    }
    const double inLayers = std::max(0.0, weights - (model.tied ? 1 : 2) * embeddingWeights(model));
    const double layers = inLayers / layerWeights(model);
    model.layers = nearest(layers, layers < 8 ? 1 : layers < 40 ? 4 : layers < 100 ? 8 : 16);
    model.feedForward = nearest((inLayers / model.layers - attentionWeights(model)) / (3.0 * width), 64);
    return model;
}

std::uint64_t stepsOfTraining(const TrainingJob& job, std::uint32_t batch) {
    if (job.steps) return *job.steps;
    const double tokensOfStep = static_cast<double>(batch) * std::get<Transformer>(job.model).sequence;
    return static_cast<std::uint64_t>(std::ceil(job.tokens.value_or(1) / tokensOfStep));
}

}  // namespace loom
