// Which nodes an autoscaler manages.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/scaling/autoscaler.h"
#include "core/model/platform/node_set.h"
#include "core/scenario/scenario.h"

namespace loom {

struct ManagedPool {
    std::vector<NodeId> nodes;  // ascending
    std::uint32_t least = 0, most = 0;
    Time startup;
    double priority = 0;
};

// An autoscaler on its platform, before its first evaluation.
struct ManagedNodes {
    AutoscalerSetup setup;
    std::vector<ManagedPool> pools;
    std::uint32_t least = 0, most = 0, initial = 0;  // node counts over all pools
};

// The scenario must have an autoscaler. It never manages clients, the storage node, or nodes that hold a scheduler, checkpoints
// or data.
Result<ManagedNodes> manageNodes(const Scenario& scenario);
// The nodes of all pools; empty if the scenario has no valid autoscaler.
NodeSet autoscaledNodes(const Scenario& scenario);

}  // namespace loom
