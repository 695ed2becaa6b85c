// Size, link speed and failure rate of a scenario's cluster, whichever way its platform is written.
#pragma once

#include <cstdint>
#include <span>

#include "core/scenario/variation.h"

namespace loom {

struct MeasuredCluster;

// The number of computing nodes, without edge devices. A builder gets the parameter; listed nodes are cut off at the end or
// repeated evenly over the zones, with their links, runtimes and failure rates. Failures of nodes that are gone move to others;
// see moveFailures().
inline constexpr const char* kClusterNodes = "cluster.nodes";
// The cores of a cluster that is one node with several cores, and the nodes of any other.
inline constexpr const char* kClusterWorkers = "cluster.workers";
// Beside cluster.nodes: the listed nodes that added ones copy, or that go first, as parseAddedNodes reads them. Without it, all
// in turn.
inline constexpr const char* kClusterAdd = "cluster.add";
// As an entry of that list: whatever else must go, goes in the reverse order of nodesFastestFirst().
inline constexpr const char* kSlowestNodes = "-slowest";
// The bandwidth of the first node's link; all other links change in proportion.
inline constexpr const char* kClusterBandwidth = "cluster.bandwidth";
// Mean times to failure and to repair of every node; 0 is never.
inline constexpr const char* kClusterMttf = "cluster.mttf";
inline constexpr const char* kClusterMttr = "cluster.mttr";
// The cores and memory of each of those nodes; a memory of 0 is unlimited.
inline constexpr const char* kClusterCores = "cluster.cores";
inline constexpr const char* kClusterMemory = "cluster.memory";
// The speed of the first node with the most cores; all others change in proportion. Stated runtimes of tasks stay.
inline constexpr const char* kClusterSpeed = "cluster.speed";
inline constexpr double kMaxClusterCores = 65'535;

// The current values of those settings in a scenario.
struct ClusterMeasures {
    std::uint32_t nodes = 1;
    std::uint32_t nodeStep = 1;    // sizes are multiples of this: the number of racks
    double bandwidth = 0;          // B/s
    double mttf = 0, mttr = 0;     // s
    bool routesChange = false;     // whether settings turn the platform into cables with different routes
    std::uint32_t cores = 0;       // cores of the largest node
    double memory = 0, speed = 0;  // memory (B) and speed (flop/s) of the largest node

    [[nodiscard]] bool workersAreCores() const { return nodes == 1 && cores > 1; }
    [[nodiscard]] std::uint32_t workers() const { return workersAreCores() ? cores : nodes; }
};
Result<ClusterMeasures> measureCluster(ScenarioFile file);

bool isClusterSetting(const Setting& setting);
inline bool isSizeSetting(const Setting& setting) { return setting.path == kClusterNodes || setting.path == kClusterWorkers; }
// Ignores settings of other paths. `given` is the cluster of the file; if it is null, the platform is read.
Status applyClusterSettings(ScenarioFile& file, std::span<const Setting> settings, const MeasuredCluster* given = nullptr);

}  // namespace loom
