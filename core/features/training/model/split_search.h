// Completes a partly specified split, choosing the fastest that divides the model and fits in memory.
#pragma once

#include <cstdint>

#include "core/features/training/model/parallel_split.h"

namespace loom {

// The share by which an approximate batch size may change so that it divides evenly.
inline constexpr double kBatchLeeway = 0.1;

struct SplitRequest {
    Transformer model;
    GpuCluster cluster;
    std::uint32_t gpus = 1;  // GPUs available
    std::uint32_t batch = 1;
    bool roughBatch = false;
    PartialSplit wishes = {};
    bool takesAll = true;  // prefer a split that uses all GPUs to a faster one that leaves some idle
};

// The split leaves GPUs idle where `data` is specified, or where no split of all divides the batch. ZeRO 2 and 3, full
// recomputation and stages of unequal layers are tried only where the plain splits do not fit, have a bubble of more than a
// tenth, or leave more than a quarter of the GPUs' time idle. Up to 32,768 tokens, context parallelism is tried only where these
// too do not fit or leave so much idle. The error says what does not divide, or which term of the memory is too large in the
// split that needs least.
Result<TransformerSetup> chooseSplit(const SplitRequest& request);

}  // namespace loom
