// The computing nodes of a platform, in kinds whose nodes no task and no price can tell apart.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/features/scaling/fleet_view.h"
#include "core/features/scaling/managed_pools.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

struct FleetKinds {
    struct Kind {
        FleetKind shown;
        std::optional<std::size_t> pool;  // none if the autoscaler does not manage it
        std::vector<NodeId> nodes;        // ascending
    };
    std::vector<Kind> kinds;            // those without a pool first, then by the priority of their pool
    std::vector<std::uint32_t> ofNode;  // by node: its kind, if it computes
};

FleetKinds sortIntoKinds(const Scenario& scenario, const ManagedNodes& managed);

}  // namespace loom
