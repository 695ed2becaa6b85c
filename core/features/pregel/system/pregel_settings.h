// The parameters of the system `pregel`, and its presets.
#pragma once

#include <cstdint>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/features/pregel/model/vertex_partitions.h"
#include "core/model/platform/platform.h"
#include "core/systems/system.h"

namespace loom {

enum class PregelCheckpointRule : std::uint8_t { supersteps, young, daly };

// Times in s.
struct PregelSettings {
    PartitionScheme scheme;
    std::uint32_t threads = 1;  // cores of a worker
    double fastestSpeed = 0;    // flop/s of the cluster's fastest core
    // The time on that core per active vertex, message read and message sent.
    double vertexTime = 0, messageTime = 0, edgeTime = 0;
    double barrier = 0;
    bool overlaps = false;  // messages travel while workers compute
    bool loads = true;      // the graph is read from its input
    PregelCheckpointRule checkpointRule = PregelCheckpointRule::supersteps;
    std::uint32_t checkpointEvery = 0;  // supersteps; 0: never
    double mtbf = 0;                    // 0: by the failure plan
    std::uint32_t replicas = 3;
    bool confined = false;
    bool restarts = true;  // without a checkpoint it begins again
    double timeout = 0;
    std::uint32_t maxRecoveries = 0;
};

RegistryEntry pregelEntry();
Result<PregelSettings> pregelSettings(const SystemInput& input, const VertexJob& job, SystemPlan& plan);

}  // namespace loom
