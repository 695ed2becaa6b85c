// Which nodes can reach each other now, given the link and partition events that a logic has heard.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "core/base/ranges.h"
#include "sim/loop/event.h"
#include "sim/world/virtual/partitions.h"

namespace loom {

// The platform must outlive it.
class NodeReach {
public:
    NodeReach(const Platform& platform, const std::vector<Partition>& partitions)
        : platform_(&platform), partitions_(partitions, platform) {}

    // Returns whether any route may have changed.
    bool hear(const LinkChanged& change) {
        if (change.what == LinkChanged::What::down) return cut_.insert(change.link).second;
        return change.what == LinkChanged::What::up && cut_.erase(change.link) > 0;
    }
    void hear(const PartitionChanged& change) { partitions_.set(change.partition, change.began); }

    // Without a time, edge devices are at their first sites.
    [[nodiscard]] bool leads(NodeId from, NodeId to, std::optional<Time> time = {}) const {
        if (from == to) return true;
        route_.clear();
        return !partitions_.part(from, to) &&
               (time ? platform_->routeAt(from, to, *time, route_) : platform_->route(from, to, route_)) &&
               ranges::none_of(route_, [this](LinkId link) { return cut_.contains(link); });
    }
    [[nodiscard]] bool joins(NodeId a, NodeId b) const { return leads(a, b) && leads(b, a); }

private:
    const Platform* platform_;
    Partitions partitions_;
    std::set<LinkId> cut_;
    mutable std::vector<LinkId> route_;  // scratch
};

}  // namespace loom
