// The platform of a scenario as a graph of nodes, switches and cables, and its racks.
#pragma once

#include <cstddef>
#include <string>
#include <unordered_map>

#include "core/scenario/scenario.h"

namespace loom {

// Converts the platform to an inline graph. Returns true if that leaves the results unchanged. `used` is the platform of the
// resolved scenario, or null.
Result<bool> drawCluster(ScenarioFile& file, const Platform* used);

// These functions require a file converted by drawCluster().
inline InlinePlatform& clusterOf(ScenarioFile& file) { return std::get<InlinePlatform>(file.platform); }
inline const InlinePlatform& clusterOf(const ScenarioFile& file) { return std::get<InlinePlatform>(file.platform); }

// A rack is a switch with a group. A node stands in the first rack that it has a cable to; the storage node stands in none.
struct RackPosition {
    std::size_t rack = 0, cable = 0;  // indices into the switches and the cables
};
using RackPositions = std::unordered_map<std::string, RackPosition>;  // keyed by node name
RackPositions rackPositions(const InlinePlatform& cluster);

// The cable that a node gets on joining, without name and ends: the first of the rack, else of the cluster, else 1 Gbit/s and 50
// µs.
InlineCable rackCable(const InlinePlatform& cluster, const std::string& rack);

}  // namespace loom
