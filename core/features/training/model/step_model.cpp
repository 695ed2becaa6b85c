#include "core/features/training/model/step_model.h"

#include <algorithm>
#include <cmath>

#include "core/base/units.h"
#include "core/features/training/model/gpu_memory.h"
#include "core/features/training/model/group_times.h"
#include "core/features/training/model/roofline.h"

namespace loom {

namespace {

// The ratio of backward to forward attention work, and the share of the peak that earlier revisions gave every GPU: Dao 2023
// (FlashAttention-2), section 4.1.
constexpr double kBackwardAttention = 2.5, kFormerAttentionEfficiency = 0.5;
// These three are calibrated on the rows of tests/core/features/training/model/published_runs.tsv that are marked as fitted.
// B through memory for each logit: the loss turns it into 32 bits, normalises it and makes its gradient, in separate kernels.
constexpr double kBytesOfLogit = 48;
// B through memory for each weight under FSDP: it is gathered and unpacked twice, and its gradient is packed and reduced.
constexpr double kBytesOfGatheredWeight = 32;
// s in a forward pass of a layer with experts. The host reads how many tokens each expert gets before it can launch the
// products, so the many small kernels of routing and sorting are not queued ahead.
constexpr double kRoutingTime = 1.3e-3;
// Unfused, a score is written, masked, normalised, dropped and read.
constexpr double kBytesOfScore = 12;
// Adam reads the gradient and its three numbers, and writes these and the weight.
constexpr double kBytesOfUpdate = 4 + 12 + 12 + 2;

double productsOfLayer(const TransformerSetup& setup) {
    const Transformer& model = setup.model;
    const double tokens = setup.tokensOfPass(), width = model.width, tensor = setup.split.tensor;
    const auto time = [&setup](double rows, double inner, double outer) {
        return productTime(setup.cluster.gpu, {rows, inner, outer, setup.method.eightBits}, setup.productEfficiency());
    };
    const auto block = [&](double rows, double inner) {
        return time(rows, width, (model.gated ? 2 : 1) * inner) + time(rows, inner, width);
    };
    double shared = 0;
    if (model.keyValueRank > 0) {
        for (const auto [inner, outer] : latentProjections(model, tensor)) shared += time(tokens, inner, outer);
    } else {
        const double values = model.valueWidth(), keys = static_cast<double>(model.keyHeads) / model.heads;
        const double queriesKeysValues = (model.attentionWidth() * (1 + 2 * keys) + (model.queryWidth() - values) / 2) / tensor;
        shared = time(tokens, width, queriesKeysValues) + time(tokens, values / tensor, width);
    }
    if (model.sharedFeedForward() > 0) shared += block(tokens, model.sharedFeedForward() / tensor);
    const double experts = static_cast<double>(model.experts) / setup.split.expert, sharers = setup.split.expertTensor();
    const double routed = tokens * model.expertsPerToken * setup.expertLoad() / experts * (sharers / tensor);
    return shared + model.expertShare() * experts * block(routed, model.feedForward / sharers);
}

double attentionOfLayer(const TransformerSetup& setup) {
    const Gpu& gpu = setup.cluster.gpu;
    const double pairs = setup.tokensOfPass() * attendedSequence(setup.model) / setup.split.tensor;
    const double width = setup.model.attentionWidth();
    const double usual = setup.method.isCurrent() ? gpu.attentionEfficiency : kFormerAttentionEfficiency;
    if (setup.method.fusedAttention) return 2 * pairs * width / (setup.method.attentionEfficiency.value_or(usual) * gpu.peak16);
    return 4 * pairs * width / (setup.productEfficiency() * gpu.peak16) +
           memoryPassTime(gpu, kBytesOfScore * pairs * setup.model.heads);
}

double elementwiseOfLayer(const TransformerSetup& setup) {
    const Transformer& model = setup.model;
    const double tensor = setup.split.tensor;
    const double norms = 24.0 * model.width / (setup.method.sequenceParallel ? tensor : 1);
    const double activation = 8.0 * setup.innerWidth() / tensor;
    const double routing = model.experts > 1 && setup.method.isCurrent() ? model.expertShare() * kRoutingTime : 0;
    return memoryPassTime(setup.cluster.gpu, setup.tokensOfPass() * (norms + activation)) + routing;
}

// An interleaved chunk gathers its weights once for `pipeline` micro-batches.
double gatheringOfLayer(const TransformerSetup& setup) {
    const ParallelSplit& split = setup.split;
    if (split.zero < 3 || split.data * split.context == 1 || !setup.method.isCurrent()) return 0;
    const StageWeights weights = layerWeightsOf(setup);
    return memoryPassTime(setup.cluster.gpu, kBytesOfGatheredWeight * (weights.shared + weights.experts)) /
           (split.chunks > 1 ? split.pipeline : 1);
}

// Dispatchers such as DeepEP send a token once to each server that has any of its experts, and in the products' precision;
// the results return in 16 bits (DeepSeek-V3 Technical Report, sections 3.2.2 and 3.3.3).
double expertExchangeTime(const TransformerSetup& setup, const GpuGroup& group, double bytes) {
    if (!setup.method.isCurrent()) return groupAllToAllTime(setup.cluster, group, bytes);
    return groupAllToAllTime(setup.cluster, group, (setup.method.eightBits ? 0.75 : 1) * bytes, setup.model.expertsPerToken);
}

// Counts the collective calls of a single layer.
StepMessages messagesOfLayer(const TransformerSetup& setup) {
    const Transformer& model = setup.model;
    const ParallelSplit& split = setup.split;
    const double tensor = split.tensor, context = split.context;
    const double activations = 2 * setup.tokensOfPass() * model.width;
    const double again = split.recomputation == Recomputation::full ? 2 : 1;
    StepMessages messages;
    if (split.tensor > 1) {
        const double hidden = setup.method.sequenceParallel && setup.method.isCurrent() ? setup.cluster.gpu.tensorOverlap : 0;
        messages.tensor = {activations, 2, 2 * again, (1 - hidden) * groupAllReduceTime(setup.cluster, {tensor, 1}, activations)};
    }
    if (split.context > 1) {
        // Keys and values go forward; backward they go with their gradients. A GPU has at least one head of them.
        const double bytes =
            2 * activations * std::max(1.0, model.keyHeads / tensor) / model.heads * (model.attentionWidth() / model.width);
        messages.context = {bytes, context - 1, (context - 1) * (1 + again),
                            groupShiftTime(setup.cluster, {context, tensor}, bytes)};
    }
    if (split.expert > 1) {
        const double bytes =
            activations * model.expertsPerToken * setup.expertLoad() / (setup.method.sequenceParallel ? tensor : 1);
        const GpuGroup group{static_cast<double>(split.expert), static_cast<double>(split.expertStride())};
        messages.expert = {bytes, 2 * model.expertShare(), 2 * again * model.expertShare(),
                           expertExchangeTime(setup, group, bytes)};
    }
    if (split.pipeline > 1) {
        const GpuGroup stages{static_cast<double>(split.pipeline), tensor * context * split.data};
        messages.borderBytes = activations / tensor;
        messages.borderTime = groupShiftTime(setup.cluster, stages, messages.borderBytes);
    }
    return messages;
}

// The attention on each block of keys but the last hides the hop that brings the next.
double exposedHops(double hops, double hopTime, double attention, double context) {
    return std::max(0.0, hops * hopTime - attention * (context - 1) / context);
}

void setPassesOfLayer(StepModel& step, const TransformerSetup& setup) {
    PassTime &forward = step.forward, &backward = step.backward;
    forward = {
        .products = productsOfLayer(setup), .attention = attentionOfLayer(setup), .elementwise = elementwiseOfLayer(setup)};
    backward = {.products = 2 * forward.products,
                .attention = kBackwardAttention * forward.attention,
                .elementwise = 2 * forward.elementwise + gatheringOfLayer(setup)};
    const Recomputation recomputation = setup.split.recomputation;
    const double attentionAgain = recomputation == Recomputation::none ? 0 : forward.attention;
    backward.recomputed = recomputation == Recomputation::full ? forward.computing() : attentionAgain;
    if (setup.recomputesActivations(recomputation)) backward.recomputed += forward.elementwise;

    const StepMessages& messages = step.messages;
    const double context = setup.split.context;
    forward.tensor = messages.tensor.forward * messages.tensor.time;
    backward.tensor = messages.tensor.backward * messages.tensor.time;
    forward.expert = messages.expert.forward * messages.expert.time;
    backward.expert = messages.expert.backward * messages.expert.time;
    forward.context = exposedHops(messages.context.forward, messages.context.time, forward.attention, context);
    backward.context =
        exposedHops(messages.context.backward, messages.context.time, backward.attention + attentionAgain, context);
}

struct SlowestStage {
    double layers = 0;
    bool hasOutput = false;
};

// Layers are whole, and are dealt out as evenly as can be beside the output layer, which weighs `output` of them.
SlowestStage slowestStageOf(double layers, double stages, double output) {
    if (stages == 1) return {layers, true};
    const auto withLast = [&](double last) {
        const double others = std::ceil((layers - last) / (stages - 1));
        return last + output >= others ? SlowestStage{last, true} : SlowestStage{others, false};
    };
    const auto load = [output](const SlowestStage& stage) { return stage.layers + (stage.hasOutput ? output : 0); };
    const double even = std::max(0.0, (layers + output) / stages - output);
    const SlowestStage fewer = withLast(std::floor(even)), more = withLast(std::ceil(even));
    return load(fewer) < load(more) ? fewer : more;
}

void scaleLayerToChunk(StepModel& step, const TransformerSetup& setup) {
    const double width = setup.model.width, words = static_cast<double>(setup.model.vocabulary) / setup.split.tensor;
    const double output = productTime(setup.cluster.gpu, {setup.tokensOfPass(), width, words}, setup.productEfficiency());
    const double loss =
        setup.method.isCurrent() ? memoryPassTime(setup.cluster.gpu, kBytesOfLogit * setup.tokensOfPass() * words) : 0;
    const SlowestStage stage = slowestStageOf(setup.model.layers, setup.split.pipeline,
                                              (3 * output + loss) / (step.forward.total() + step.backward.total()));
    const double layers = stage.layers / setup.split.chunks;
    for (PassTime* pass : {&step.forward, &step.backward})
        for (double* term : {&pass->products, &pass->attention, &pass->elementwise, &pass->recomputed, &pass->tensor,
                             &pass->context, &pass->expert})
            *term *= layers;
    for (PassMessages* messages : {&step.messages.tensor, &step.messages.context, &step.messages.expert}) {
        messages->forward *= layers;
        messages->backward *= layers;
    }
    if (!stage.hasOutput) return;
    step.forward.products += output / setup.split.chunks;
    step.backward.products += 2 * output / setup.split.chunks;
    step.forward.elementwise += loss / 2 / setup.split.chunks;
    step.backward.elementwise += loss / 2 / setup.split.chunks;
}

void setGradientExchange(StepMessages& messages, const TransformerSetup& setup, const StageWeights& weights) {
    const ParallelSplit& split = setup.split;
    const GpuGroup copies{static_cast<double>(split.data) * split.context, static_cast<double>(split.tensor)};
    const GpuGroup expertCopies{copies.size / split.expertSpread(), copies.stride * split.expertSpread()};
    if (copies.size == 1) return;
    messages.gradientBytes = 2 * weights.shared;
    messages.gradientTime = groupAllReduceTime(setup.cluster, copies, messages.gradientBytes);
    if (weights.experts > 0 && expertCopies.size > 1) {
        messages.expertGradientBytes = 2 * weights.experts;
        messages.gradientTime += groupAllReduceTime(setup.cluster, expertCopies, messages.expertGradientBytes);
    }
    // Stage 2 scatters the gradients of every micro-batch; stage 3 also gathers the weights for each of its two passes. An
    // interleaved chunk takes `pipeline` micro-batches in a row, and does so once for them.
    const double rounds = static_cast<double>(split.microBatches()) / (split.chunks > 1 ? split.pipeline : 1);
    messages.exchanges = split.zero == 3 ? 1.5 * rounds : split.zero == 2 ? (rounds + 1) / 2 : 1;
    messages.gradientTime *= messages.exchanges;
}

// Messages travel while GPUs compute, so only those on the longest path count: to the last chunk and back. Under plain 1F1B a
// stage also waits for a whole round trip once in every `stages` micro-batches. No link carries two messages at once.
double borderWaitOf(const PipelineShape& shape, double borderTime, double passes) {
    const double stages = shape.stages, turns = static_cast<double>(shape.microBatches) * shape.chunks;
    const bool waitsInTurn = shape.chunks == 1 && shape.schedule == PipelineSchedule::oneForwardOneBackward;
    const double inTurn = waitsInTurn ? std::floor((turns - 1) * (stages - 1) / stages) : 0;
    return 2 * borderTime * (stages * shape.chunks - 1) + std::max(2 * borderTime * inTurn, (turns - 1) * (borderTime - passes));
}

StepTerms termsOfStep(const StepModel& step, const TransformerSetup& setup, const StageWeights& weights) {
    const ParallelSplit& split = setup.split;
    const PassTime &forward = step.forward, &backward = step.backward;
    const double turns = static_cast<double>(split.microBatches()) * split.chunks, passes = forward.total() + backward.total();
    // Up to ZeRO 1 the gradients are complete only in the last micro-batches.
    const double hiding =
        passes * (split.zero >= 2 ? turns : std::min(turns, static_cast<double>(split.pipeline) * split.chunks));
    const double exchange = step.messages.gradientTime;
    const double updated = split.zero >= 1 ? weights.spreadOver(split) : weights.shared + weights.experts;
    return {.products = turns * (forward.products + backward.products),
            .attention = turns * (forward.attention + backward.attention),
            .elementwise = turns * (forward.elementwise + backward.elementwise),
            .recomputed = turns * backward.recomputed,
            .tensor = turns * (forward.tensor + backward.tensor),
            .context = turns * (forward.context + backward.context),
            .expert = turns * (forward.expert + backward.expert),
            .bubble = (split.pipeline - 1) * passes,
            .borders = borderWaitOf(setup.pipeline(), step.messages.borderTime, passes),
            .gradients = exchange - std::min(setup.method.overlap * exchange, hiding),
            .optimiser = memoryPassTime(setup.cluster.gpu, kBytesOfUpdate * updated)};
}

}  // namespace

StepModel stepModelOf(const TransformerSetup& setup) {
    StepModel step;
    step.messages = messagesOfLayer(setup);
    setPassesOfLayer(step, setup);
    scaleLayerToChunk(step, setup);
    const StageWeights weights = stageWeightsOf(setup);
    setGradientExchange(step.messages, setup, weights);
    step.terms = termsOfStep(step, setup, weights);
    step.time = step.terms.total();
    step.tokens = static_cast<double>(setup.split.batch) * setup.model.sequence;
    step.modelFlop = step.tokens * flopPerToken(setup.model, setup.method.counting);
    step.hardwareFlop = step.tokens * flopPerToken(setup.model, setup.method.counting, setup.split.recomputation);
    step.modelRate = step.modelFlop / (step.time * setup.split.gpus());
    step.hardwareRate = step.hardwareFlop / (step.time * setup.split.gpus());
    step.mfu = step.modelRate / setup.cluster.gpu.peak16;
    step.hfu = step.hardwareRate / setup.cluster.gpu.peak16;
    return step;
}

Result<double> efficiencyForRate(TransformerSetup setup, double modelRate) {
    const auto rateAt = [&setup](double efficiency) {
        setup.method.efficiency = efficiency;
        return stepModelOf(setup).modelRate;
    };
    double low = 1e-3, high = 1;
    const double slowest = rateAt(low), fastest = rateAt(high);
    if (modelRate < slowest || modelRate > fastest)
        return failure("no efficiency gives %1: under %2, a GPU reaches %3 to %4",
                       {formatQuantity(modelRate, Dimension::speed), splitText(setup.split),
                        formatQuantity(slowest, Dimension::speed), formatQuantity(fastest, Dimension::speed)});
    for (int step = 0; step < 40; ++step) {
        const double middle = (low + high) / 2;
        (rateAt(middle) < modelRate ? low : high) = middle;
    }
    return high;
}

}  // namespace loom
