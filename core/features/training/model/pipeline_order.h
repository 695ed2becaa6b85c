// The order in which one GPU of a pipeline takes its passes. Narayanan et al. 2021, section 2.2.
#pragma once

#include <cstdint>
#include <vector>

namespace loom {

enum class PipelineSchedule : std::uint8_t {
    oneForwardOneBackward,  // interleaved where a GPU has several chunks
    gpipe,                  // all forward passes, then all backward
};

// Chunk c of stage s is piece c * stages + s of the model.
struct PipelineShape {
    std::uint32_t stages = 1;
    std::uint32_t microBatches = 1;  // a multiple of the stages if there are several chunks
    std::uint32_t chunks = 1;        // chunks per stage
    PipelineSchedule schedule = PipelineSchedule::oneForwardOneBackward;
};

struct PipelinePass {
    std::uint32_t microBatch = 0, chunk = 0;
    bool backward = false;
    friend bool operator==(const PipelinePass&, const PipelinePass&) = default;
};

// The passes of one stage in one step: 2 * microBatches * chunks.
std::uint64_t pipelinePassCount(const PipelineShape& shape);
// Takes constant time. `index` must be below pipelinePassCount().
PipelinePass pipelinePassAt(const PipelineShape& shape, std::uint32_t stage, std::uint64_t index);

// The most forward passes, of one chunk each, whose activations wait for their backward pass.
std::uint64_t maxChunksHeld(const PipelineShape& shape, std::uint32_t stage);
// Idle time over busy time: (p - 1) / (v m).
double pipelineBubble(const PipelineShape& shape);

}  // namespace loom
