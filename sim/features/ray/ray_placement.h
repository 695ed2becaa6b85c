// The resources of the nodes, what each raylet knows of them, and the node that a scheduling strategy names
// (cluster_resource_scheduler.cc).
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "sim/features/ray/ray_cluster.h"

namespace loom {

class RayPlacement {
public:
    struct Choice {
        NodeId node;
        RaySeen seen = {};
        RayRule rule = RayRule::spilledBack;  // names the strategy
    };

    explicit RayPlacement(RayCluster& ray);

    void take(NodeId node, const RayUse& use);
    void give(NodeId node, const RayUse& use) { take(node, RayUse() - use); }
    [[nodiscard]] const RayUse& taken(NodeId node) const { return taken_[node.index()]; }
    // The raylet sends a request on, and counts it at its target. arrived() follows.
    void sent(NodeId raylet, NodeId target, CallId call);
    void arrived(NodeId target, CallId call);

    // A node as the raylet knows it.
    [[nodiscard]] RaySeen seen(NodeId raylet, NodeId node, CallId call) const;
    // Whether the call's strategy and the node's totals allow it, and the node takes work.
    [[nodiscard]] bool isFeasible(CallId call, NodeId node) const;
    // None where no node is feasible or, with `onlyWithRoom`, none is known to have room.
    std::optional<Choice> choose(CallId call, NodeId raylet, bool onlyWithRoom);
    // Whether some node is known to have a part of a CPU free.
    [[nodiscard]] bool knowsFreeCpu();
    // Whether the next update will tell raylets something new.
    [[nodiscard]] bool hasNews();
    [[nodiscard]] Time nextUpdate() const { return reports_.nextUpdate(ray_.runtime.now()); }

private:
    void refresh();
    [[nodiscard]] bool isStrict(CallId call) const;
    void gather(CallId call, NodeId raylet, bool withRoom);
    [[nodiscard]] Choice pick(CallId call, NodeId raylet);

    RayCluster& ray_;
    RayReports reports_;
    std::vector<RayUse> taken_;
    std::vector<RayUse> expected_;  // requests on their way, which only raylets that always know count
    std::vector<bool> works_;
    std::set<NodeId> roomy_, knownRoomy_;  // nodes that have a part of a CPU free: now, and at the last update
    std::vector<NodeId> turns_;            // by raylet: where SPREAD goes on
    std::vector<RayCandidate> candidates_;
    RandomStream draw_;
    bool news_ = false;
};

}  // namespace loom
