// How the training of a transformer is spread over GPUs, and the parameters by which users specify it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/base/model_revision.h"
#include "core/base/spec.h"
#include "core/features/training/model/pipeline_order.h"
#include "core/features/training/model/transformer.h"
#include "core/model/platform/gpu_cluster.h"

namespace loom {

// Ranks are numbered as in Megatron-LM: tensor runs fastest, then context, then data, then pipeline. An expert group is `expert`
// neighbouring data ranks, and each expert is cut by `tensor`. Where `expert` does not divide `data`, the group is `expert`
// neighbouring GPUs with whole experts: Megatron-LM's parallel folding with expert_tensor_parallel_size 1.
struct ParallelSplit {
    std::uint32_t tensor = 1, context = 1, data = 1, pipeline = 1;
    std::uint32_t expert = 1;      // divides the GPUs of a stage
    std::uint32_t chunks = 1;      // chunks of layers per GPU
    std::uint32_t microBatch = 1;  // sequences
    std::uint32_t batch = 1;       // sequences per step
    // ZeRO's stage: 1 spreads the optimiser's state over the data and context ranks, 2 also the gradients, 3 (FSDP) also the
    // weights.
    std::uint32_t zero = 0;
    Recomputation recomputation = Recomputation::none;

    [[nodiscard]] std::uint32_t gpus() const { return tensor * context * data * pipeline; }
    [[nodiscard]] bool hasWholeExperts() const { return data % expert != 0; }
    // The GPUs that share one expert, and the distance in ranks between the members of an expert group.
    [[nodiscard]] std::uint32_t expertTensor() const { return hasWholeExperts() ? 1 : tensor; }
    [[nodiscard]] std::uint32_t expertStride() const { return hasWholeExperts() ? 1 : tensor * context; }
    // How many times as many GPUs hold the same shared weights as hold the same expert.
    [[nodiscard]] double expertSpread() const { return static_cast<double>(expert) * expertTensor() / tensor; }
    [[nodiscard]] std::uint32_t microBatches() const { return batch / (data * microBatch); }
    friend bool operator==(const ParallelSplit&, const ParallelSplit&) = default;
};

// The capabilities of the training software, which are never chosen automatically.
struct TrainingMethod {
    PipelineSchedule schedule = PipelineSchedule::oneForwardOneBackward;
    bool sequenceParallel = true;
    bool fusedAttention = true;
    bool eightBits = false;                 // the layers' matrix products use 8 bits
    std::optional<double> efficiency = {};  // share of the peak in matrix products; defaults to the GPU's sustained rate
    double overlap = 0.9;                   // share of the exchange of gradients and weights that computing may hide
    double imbalance = 1;                   // tokens of the fullest expert over the mean
    AttentionCount counting = AttentionCount::causal;  // affects reported flop/s only, never a time
    std::optional<double> attentionEfficiency = {};    // share of the peak in fused attention; none: the GPU's
    ModelRevision revision = ModelRevision::current;

    [[nodiscard]] bool isCurrent() const { return revision >= ModelRevision::version18; }
};

// A split of which any part may be left open.
struct PartialSplit {
    std::optional<std::uint32_t> tensor = {}, context = {}, data = {}, pipeline = {}, expert = {}, chunks = {}, microBatch = {},
                                 zero = {};
    std::optional<Recomputation> recomputation = {};
    TrainingMethod method = {};
};

// tensor, pipeline, chunks, context, data, expert, microBatch, zero, recompute, schedule, sequenceParallel, fusedAttention,
// precision, efficiency, attentionEfficiency, overlap, imbalance, counting.
std::vector<ParamDef> splitParams();
PartialSplit splitWishesOf(const Params& params);
// As the parameter `recompute` spells it.
const char* recomputationWord(Recomputation recomputation);
// Writes every part of the split but the batch as those parameters.
void writeSplit(const ParallelSplit& split, Spec& spec);
// "tensor 8 x pipeline 2 (5 chunks) x data 212, micro-batch 1, ZeRO 1".
Message splitText(const ParallelSplit& split);

// Everything that determines the time and memory of a step.
struct TransformerSetup {
    Transformer model;
    GpuCluster cluster;  // its number of servers does not matter
    ParallelSplit split;
    TrainingMethod method = {};

    [[nodiscard]] double productEfficiency() const { return method.efficiency.value_or(cluster.gpu.sustainedEfficiency); }
    // The tokens of a micro-batch, on one GPU.
    [[nodiscard]] double tokensOfPass() const { return static_cast<double>(split.microBatch) * model.sequence / split.context; }
    // The load of the GPU with the busiest experts, relative to the mean. It cannot exceed that of its whole group.
    [[nodiscard]] double expertLoad() const { return method.imbalance < split.expert ? method.imbalance : split.expert; }
    // The inner width of all feed-forward blocks that a token meets in a mean layer, on the GPU with the fullest experts.
    [[nodiscard]] double innerWidth() const {
        return model.expertShare() * model.feedForward * model.expertsPerToken * expertLoad() + model.sharedFeedForward();
    }
    // Fused attention keeps no scores anyway. Selective recomputation then drops what norms and activation functions give, as
    // torchtitan's does (torchtitan/distributed/activation_checkpoint.py).
    [[nodiscard]] bool recomputesActivations(Recomputation recomputation) const {
        return recomputation == Recomputation::selective && method.fusedAttention && method.isCurrent();
    }
    [[nodiscard]] PipelineShape pipeline() const { return {split.pipeline, split.microBatches(), split.chunks, method.schedule}; }
};

// Checks that the split divides the model and the batch, as the formulas require. Does not check memory.
Status checkSplit(const TransformerSetup& setup);

}  // namespace loom
