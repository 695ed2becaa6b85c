// Which nodes an autoscaler manages, and which are spot nodes.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "core/features/scaling/autoscaler.h"
#include "core/model/platform/node_set.h"
#include "core/scenario/scenario.h"

namespace loom {

// The computing nodes, ascending, that any word of `words` names: "*", a name, a label, a group, or "FIRST..LAST" in the order of
// the platform. Refuses a word that names none.
Result<std::vector<NodeId>> selectNodes(const std::string& words, const Platform& platform);

// By node, whether it is a client and no server: it is of the tier "device", or the key "edgeDevices" names it.
std::vector<bool> clientNodes(const Platform& platform, std::span<const EdgeDeviceSpec> devices);
// The same for a scenario. A run that 1.8.0 saved has no clients.
std::vector<bool> clientNodes(const Scenario& scenario);
// The size of the cluster: its computing nodes without the clients, or the clients if there is nothing else.
std::uint32_t serverCount(const Scenario& scenario);

// The nodes of each replica of the scenario's service; empty without one. To an autoscaler, a replica is its first node.
std::span<const std::vector<NodeId>> replicasOf(const Scenario& scenario);
// By node, whether autoscalers ignore it, because there are replicas and it is not the first node of one.
std::vector<bool> nodesHiddenByReplicas(const Scenario& scenario);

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
