// Placement groups: the GCS reserves all bundles of one or none, and calls take their resources from them
// (gcs_placement_group_manager.cc, bundle_scheduling_policy.cc).
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <vector>

#include "sim/features/ray/ray_cluster.h"

namespace loom {

class RayGroups {
public:
    explicit RayGroups(RayCluster& ray) : ray_(ray), rows_(ray.job.groups.size()) {}

    // Begins to reserve the group's bundles. Does nothing if the group exists already.
    void reserve(std::uint32_t group);
    void remove(std::uint32_t group);
    // Whether the group has ever been ready, or is removed.
    [[nodiscard]] bool isSettled(std::uint32_t group) const { return rows_[group].wasReady || !rows_[group].exists; }
    void await(std::uint32_t group, RayCluster::Then then) { rows_[group].waiters.push_back(std::move(then)); }

    // RayRaylets::placed() or ::refuse() follows, never at once. The resources of a place are booked.
    void placeLease(RayLeaseId lease, CallId call);
    void book(std::uint32_t group, std::uint32_t bundle, const RayUse& use);
    void leave(std::uint32_t group, RayLeaseId lease);

    // Pending groups are tried again.
    void resourcesFreed();
    void nodesChanged();
    // Call this after the leases there have ended.
    void nodeLost(NodeId node);
    // Empty if none is pending.
    [[nodiscard]] Message waitsFor() const;

private:
    struct Bundle {
        NodeId node;
        RayUse taken = {};
        bool committed = false;
    };
    struct Row {
        std::vector<Bundle> bundles;
        std::vector<RayCluster::Then> waiters;
        std::set<RayLeaseId> leases;
        std::map<RayLeaseId, bool> unplaced;  // the flag says whether the wait has been recorded
        bool exists = false, wasReady = false, queued = false, explained = false, stirred = false;
    };

    [[nodiscard]] const RemoteGroup& shapeOf(std::uint32_t group) const { return ray_.job.groupShapes[ray_.job.groups[group]]; }
    void enqueue(std::uint32_t group);
    void placeNext();
    bool place(std::uint32_t group);
    void commit(std::uint32_t group);
    void settle(Row& row);
    void stir(std::uint32_t group);
    void placeWaiting(std::uint32_t group);
    [[nodiscard]] std::optional<std::uint32_t> bundleFor(CallId call) const;

    RayCluster& ray_;
    std::vector<Row> rows_;
    std::deque<std::uint32_t> queue_;
    std::set<std::uint32_t> pending_;  // groups that did not fit
    bool busy_ = false, retries_ = false;
};

}  // namespace loom
