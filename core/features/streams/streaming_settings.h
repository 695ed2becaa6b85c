// The parameters of the stream processor.
#pragma once

#include "core/base/model_revision.h"
#include "core/base/spec.h"
#include "core/features/streams/stream_autoscaler.h"

namespace loom {

// Times are in s.
struct StreamingSettings {
    double checkpointInterval = 0;  // 0: no periodic checkpoints
    double checkpointPause = 0;
    double stateBandwidth = 0;  // B/s of each node
    double timeout = 0, restart = 0, resourceTimeout = 0;
    std::uint32_t maxRestarts = 0, maxParallelism = 0;
    bool isAdaptive = true, autoscales = false;
    StreamScalingPolicy scaling = {};
    StreamExecution execution = {};
    std::optional<std::uint32_t> keyGroups = 0;  // none: by the parallelism; 0: keys are not hashed
    double checkpointTimeout = std::numeric_limits<double>::infinity();
    std::uint32_t tolerableFailedCheckpoints = 0;
    bool detectsIsolation = false;  // heartbeats need the network; otherwise any partition stalls a job that spans nodes

    [[nodiscard]] std::uint32_t keyGroupsFor(std::uint32_t parallelism) const;
    // The most subtasks that the operator's keys allow.
    [[nodiscard]] std::uint32_t mostSubtasksOf(const StreamOperator& op) const;
};

RegistryEntry streamingEntry();
StreamingSettings streamingSettings(const Params& params, ModelRevision revision, Messages& warnings);

}  // namespace loom
