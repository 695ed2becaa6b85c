// The memory use of the fullest GPU, which is in the first stage. Korthikanti et al. 2022, section 4; Rajbhandari et al. 2020
// (ZeRO).
#pragma once

#include "core/features/training/model/parallel_split.h"

namespace loom {

// The rest is taken by the libraries' buffers and by fragmentation.
inline constexpr double kUsableGpuMemory = 0.93;

// All values are in bytes.
struct GpuMemory {
    double weights = 0, gradients = 0, optimiser = 0, activations = 0;
    double layerActivations = 0;  // activations of one layer for one micro-batch; not added to the total
    double capacity = 0;          // 0: unlimited

    [[nodiscard]] double states() const { return weights + gradients + optimiser; }
    [[nodiscard]] double total() const { return states() + activations; }
    [[nodiscard]] bool fits() const { return capacity == 0 || total() <= kUsableGpuMemory * capacity; }
};

GpuMemory gpuMemoryOf(const TransformerSetup& setup);
// The error names the largest term and what would shrink it.
Status checkGpuMemory(const TransformerSetup& setup);

// The weights that a GPU of the first stage computes with, before ZeRO spreads them.
struct StageWeights {
    double shared = 0;   // the same on all data and context ranks
    double experts = 0;  // the same on one in expertSpread() of them; 0 in a dense model
    // Each GPU's share of what ZeRO shards.
    [[nodiscard]] double spreadOver(const ParallelSplit& split) const;
};
StageWeights stageWeightsOf(const TransformerSetup& setup);
// The weights of one average layer.
StageWeights layerWeightsOf(const TransformerSetup& setup);

// The size of a checkpoint of the whole model: 14 bytes per weight, including the optimiser's state.
double checkpointBytesOf(const Transformer& model);

}  // namespace loom
