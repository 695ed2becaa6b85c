// Kills workers while a node uses too much memory (worker_killing_policy_group_by_owner.cc).
#pragma once

#include <vector>

#include "sim/features/ray/ray_cluster.h"

namespace loom {

// In use are the heaps of calls and actors, the worker processes, and the object store.
class RayMemoryMonitor {
public:
    explicit RayMemoryMonitor(RayCluster& ray) : ray_(ray), heaps_(ray.nodes), armed_(ray.nodes) {}

    // A call or an actor begins or ends on the node: `by` is 1 or -1.
    void count(NodeId node, const RemoteFunction& function, int by);
    // Call this when any other part of the node's memory has changed.
    void look(NodeId node);

private:
    [[nodiscard]] double inUse(NodeId node) const;
    [[nodiscard]] double limitOf(NodeId node) const;
    void killOne(NodeId node);

    RayCluster& ray_;
    std::vector<double> heaps_;  // B by node
    std::vector<bool> armed_;
};

}  // namespace loom
