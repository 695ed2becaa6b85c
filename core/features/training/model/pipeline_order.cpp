// The orders are those of megatron/core/pipeline_parallel/schedules.py in Megatron-LM.
#include "core/features/training/model/pipeline_order.h"

#include <algorithm>

namespace loom {

namespace {

std::uint64_t forwardPassesOf(const PipelineShape& shape) { return std::uint64_t{shape.microBatches} * shape.chunks; }

// The number of forward passes before forward and backward passes begin to alternate.
std::uint64_t warmUpPasses(const PipelineShape& shape, std::uint32_t stage) {
    const std::uint64_t all = forwardPassesOf(shape), behind = shape.stages - stage - 1;
    if (shape.schedule == PipelineSchedule::gpipe) return all;
    if (shape.chunks == 1) return std::min(all, behind);
    if (shape.microBatches == shape.stages) return all;
    return std::min(all, 2 * behind + std::uint64_t{shape.chunks - 1} * shape.stages);
}

// The chunk changes after every `stages` micro-batches.
PipelinePass nthPipelinePass(const PipelineShape& shape, std::uint64_t number, bool backward) {
    const std::uint64_t round = number / shape.stages;
    const auto chunk = static_cast<std::uint32_t>(round % shape.chunks);
    return {static_cast<std::uint32_t>(round / shape.chunks * shape.stages + number % shape.stages),
            backward ? shape.chunks - 1 - chunk : chunk, backward};
}

}  // namespace

std::uint64_t pipelinePassCount(const PipelineShape& shape) { return 2 * forwardPassesOf(shape); }

PipelinePass pipelinePassAt(const PipelineShape& shape, std::uint32_t stage, std::uint64_t index) {
    const std::uint64_t all = forwardPassesOf(shape), warmUp = warmUpPasses(shape, stage);
    if (index < warmUp) return nthPipelinePass(shape, index, false);
    if (index >= 2 * all - warmUp) return nthPipelinePass(shape, index - all, true);
    const std::uint64_t turn = (index - warmUp) / 2;
    return (index - warmUp) % 2 == 0 ? nthPipelinePass(shape, warmUp + turn, false) : nthPipelinePass(shape, turn, true);
}

std::uint64_t maxChunksHeld(const PipelineShape& shape, std::uint32_t stage) {
    return std::min(forwardPassesOf(shape), warmUpPasses(shape, stage) + 1);
}

double pipelineBubble(const PipelineShape& shape) { return (shape.stages - 1) / static_cast<double>(forwardPassesOf(shape)); }

}  // namespace loom
