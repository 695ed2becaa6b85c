// The 16 bytes a weight are those of Rajbhandari et al. 2020, section 3.1. The terms of the activations are those of
// megatron/training/theoretical_memory_usage.py in Megatron-LM.
#include "core/features/training/model/gpu_memory.h"

#include <algorithm>
#include <cmath>

#include "core/base/units.h"

namespace loom {

namespace {

// Weights and gradients have 16 bits, in memory as on the wire. Adam keeps a copy in 32 bits and its two moments.
constexpr double kBytesOfWeight = 2, kBytesOfGradient = 2, kFormerBytesOfGradient = 4, kBytesOfOptimiser = 12;

bool hasFormerMemory(const TransformerSetup& setup) { return setup.method.revision == ModelRevision::dataSheetMemory; }

double firstStageLayers(const TransformerSetup& setup) {
    return std::ceil(static_cast<double>(setup.model.layers) / setup.split.pipeline);
}

// For a GPT layer these are the 34 h bytes per token of Korthikanti et al., section 4.1. Gated models are trained without
// dropout, and so keep no masks; the inputs of products are kept in the products' precision. A gated block keeps both projections
// and their product (Megatron-LM, fused_bias_swiglu.py).
double activationsOfLayer(const TransformerSetup& setup, Recomputation recomputation) {
    const Transformer& model = setup.model;
    const double tokens = setup.tokensOfPass(), width = model.width, tensor = setup.split.tensor;
    const double sharers = setup.method.sequenceParallel ? tensor : 1;  // GPUs that share a layer's input
    const bool former = hasFormerMemory(setup);
    if (recomputation == Recomputation::full) return 2 * tokens * width / (former ? 1 : sharers);
    const double input = setup.method.eightBits ? 1 : 2, mask = model.gated ? 0 : 1;
    const double kept = setup.recomputesActivations(recomputation) ? 0 : input;  // stored output of a norm or activation function
    const double borders = 2 * (2 + kept + mask) * width / sharers;
    const double attention = (2 + 4.0 * model.keyHeads / model.heads + input) * model.attentionWidth();
    const double projections = model.gated && !former ? 4 : 2;
    const double feedForward = (projections + kept) * setup.innerWidth();
    const bool keepsScores = !setup.method.fusedAttention && recomputation == Recomputation::none;
    const double scores = keepsScores ? 5.0 * model.heads * model.sequence : 0;
    return tokens * (borders + (attention + feedForward + scores) / tensor);
}

// Where the embedding and the loss each take the place of a layer (The Llama 3 Herd of Models, section 3.3.2), the first stage
// has one layer less, and the second can be the fullest.
double activationsOfStage(const TransformerSetup& setup, double ofLayer) {
    const ParallelSplit& split = setup.split;
    const auto held = [&](std::uint32_t stage, double layers) {
        return ofLayer * layers / split.chunks * static_cast<double>(maxChunksHeld(setup.pipeline(), stage));
    };
    const double layers = firstStageLayers(setup);
    const bool shortEnds = !hasFormerMemory(setup) && split.pipeline > 2 && layers * split.pipeline == setup.model.layers + 2;
    double bytes = shortEnds ? std::max(held(0, layers - 1), held(1, layers)) : held(0, layers);
    if (split.recomputation == Recomputation::full) bytes += activationsOfLayer(setup, Recomputation::none);
    if (split.pipeline == 1) bytes += 4 * setup.tokensOfPass() * setup.model.vocabulary / split.tensor;  // the logits
    return bytes;
}

StageWeights weightsOfLayers(const TransformerSetup& setup, double layers, double embeddings) {
    const Transformer& model = setup.model;
    const ParallelSplit& split = setup.split;
    const double shared = (layers * sharedWeights(model) + embeddings) / split.tensor;
    const double experts =
        layers * model.expertShare() * expertWeights(model) * model.experts / split.expert / split.expertTensor();
    return model.experts == 1 ? StageWeights{shared + experts, 0} : StageWeights{shared, experts};
}

Message remedyForActivations(const ParallelSplit& split) {
    if (split.microBatch > 1) return Message("lower microBatch, or raise tensor or context");
    return split.recomputation == Recomputation::full ? Message("raise tensor or context")
                                                      : Message("set recompute=full, or raise tensor or context");
}

}  // namespace

StageWeights layerWeightsOf(const TransformerSetup& setup) { return weightsOfLayers(setup, 1, 0); }

StageWeights stageWeightsOf(const TransformerSetup& setup) {
    const double embeddings = (setup.split.pipeline == 1 && !setup.model.tied ? 2 : 1) * embeddingWeights(setup.model);
    return weightsOfLayers(setup, firstStageLayers(setup), embeddings);
}

double StageWeights::spreadOver(const ParallelSplit& split) const {
    return (shared + experts * split.expertSpread()) / (static_cast<double>(split.data) * split.context);
}

GpuMemory gpuMemoryOf(const TransformerSetup& setup) {
    const ParallelSplit& split = setup.split;
    const StageWeights stage = stageWeightsOf(setup);
    const double whole = stage.shared + stage.experts, spread = stage.spreadOver(split);
    // Of the sharded weights, the current and the next layer are held whole, or the current chunk.
    const double held = std::max(2 / firstStageLayers(setup), split.chunks > 1 ? 1.0 / split.chunks : 0);
    const double atWork = std::min(whole, spread + held * whole);
    const double ofLayer = activationsOfLayer(setup, split.recomputation);
    const bool former = hasFormerMemory(setup);
    return {.weights = (setup.method.eightBits ? 1 : kBytesOfWeight) * (split.zero >= 3 ? atWork : whole),
            .gradients = (former ? kFormerBytesOfGradient : kBytesOfGradient) * (split.zero >= 2 ? atWork : whole),
            .optimiser = kBytesOfOptimiser * (split.zero >= 1 ? spread : whole),
            .activations = activationsOfStage(setup, ofLayer),
            .layerActivations = ofLayer,
            .capacity = setup.cluster.gpu.memory - (former ? setup.cluster.gpu.memoryBeyondSheet : 0)};
}

Status checkGpuMemory(const TransformerSetup& setup) {
    const GpuMemory memory = gpuMemoryOf(setup);
    if (memory.fits()) return Done{};
    struct Term {
        double bytes;
        Message name, remedy;
    };
    const ParallelSplit& split = setup.split;
    const bool hasCopies = split.data * split.context > 1;
    const auto spreadBy = [&](std::uint32_t stage) {
        return hasCopies && split.zero < stage ? Message("set zero=%1, or raise tensor or pipeline", {stage})
                                               : Message("take more GPUs, and raise tensor or pipeline");
    };
    const Term largest = std::max({Term{memory.weights, Text("weights", "systems"), spreadBy(3)},
                                   Term{memory.gradients, Text("gradients", "systems"), spreadBy(2)},
                                   Term{memory.optimiser, Message("optimiser"), spreadBy(1)},
                                   Term{memory.activations, Message("activations"), remedyForActivations(split)}},
                                  [](const Term& a, const Term& b) { return a.bytes < b.bytes; });
    const auto text = [](double bytes) { return formatQuantity(bytes, Dimension::memory); };
    return failure("under %1, the fullest GPU needs %2 and can use %3 of its %4; the largest term is the %5, %6: %7",
                   {splitText(split), text(memory.total()), text(kUsableGpuMemory * memory.capacity), text(memory.capacity),
                    largest.name, text(largest.bytes), largest.remedy});
}

double checkpointBytesOf(const Transformer& model) { return (kBytesOfWeight + kBytesOfOptimiser) * totalWeights(model); }

}  // namespace loom
