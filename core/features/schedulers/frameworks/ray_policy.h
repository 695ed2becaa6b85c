// What the scheduler `ray` and the system `ray` share: the hybrid policy (hybrid_scheduling_policy.cc), and what raylets know of
// each other.
#pragma once

#include <cstddef>
#include <span>
#include <utility>
#include <vector>

#include "core/base/id.h"
#include "core/base/rng.h"
#include "core/base/time.h"

namespace loom {

// Resources as a raylet accounts for them.
struct RayUse {
    double cores = 0;
    double memory = 0;  // B; in a node's total, 0 means unlimited
    double devices = 0;

    friend RayUse operator+(const RayUse& a, const RayUse& b) {
        return {a.cores + b.cores, a.memory + b.memory, a.devices + b.devices};
    }
    friend RayUse operator-(const RayUse& a, const RayUse& b) {
        return {a.cores - b.cores, a.memory - b.memory, a.devices - b.devices};
    }
};

struct RaySeen {
    double utilisation = 0;  // the greatest share of a resource that is taken, from 0 to 1
    bool available = false;  // the request fits into the node's free resources
};
RaySeen raySeen(const RayUse& taken, const RayUse& total, const RayUse& asked);

// The use of every node at the last update, and what each raylet has sent there since.
class RayReports {
public:
    // `period` is the time between updates. With zero, every raylet is always up to date.
    explicit RayReports(Time period) : period_(period) {}

    // `use` is by node, and has not changed since the last update fell due. True when raylets may know more of each other.
    bool update(Time now, const std::vector<RayUse>& use);
    // The time of the first update after `now`; zero if the period is zero.
    [[nodiscard]] Time nextUpdate(Time now) const;
    // Whether the raylet `from` knows the true state of the node.
    [[nodiscard]] bool isFresh(NodeId from, NodeId node) const { return from == node || period_ == Time::zero(); }
    // Notes a request from the raylet `from` to `to`. The sender counts it against `to` until the next update.
    void sent(NodeId from, NodeId to, const RayUse& use);
    // The stale view that `from` has of a node.
    [[nodiscard]] RayUse known(NodeId from, NodeId node) const;

private:
    Time period_;
    Time due_;
    std::vector<RayUse> updated_;            // by node
    std::vector<std::vector<RayUse>> sent_;  // by sender and receiver; a row is empty if nothing was sent
};

// A node whose total resources suffice, as the raylet sees it.
struct RayCandidate {
    NodeId node;
    RaySeen seen = {};
    bool avoided = false;  // the node has accelerators, and the task needs none
};
struct RayChoice {
    NodeId node;
    bool available = false;
    std::vector<std::pair<NodeId, double>> compared = {};  // node, score
};
// Considers the nodes that have room and are not avoided, failing that those with room, and failing that all. Chooses `local`
// unless another has a lower score, and then one of the best `top`. `feasible` must be non-empty and sorted by node. O(n log n).
RayChoice rayHybrid(std::span<const RayCandidate> feasible, NodeId local, std::size_t top, double threshold, RandomStream& draw);

}  // namespace loom
