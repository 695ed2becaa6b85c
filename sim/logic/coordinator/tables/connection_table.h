// Which nodes can reach each other, for a scheduler that wants to know.
#pragma once

#include "core/model/platform/edge_devices.h"
#include "core/schedule/scheduler.h"
#include "sim/logic/hosting/node_reach.h"

namespace loom {

// The platform must outlive it. The gap of a handover is not an outage.
class ConnectionTable final : public Connections {
public:
    ConnectionTable(const Platform& platform, const std::vector<Partition>& partitions)
        : platform_(platform), reach_(platform, partitions) {}

    // These return whether an outage has begun.
    bool hear(const LinkChanged& change, Time now) {
        const bool fails = change.what == LinkChanged::What::down;
        return !(fails && beginsHandover(change.link, now)) && reach_.hear(change) && count(fails);
    }
    bool hear(const PartitionChanged& change) {
        reach_.hear(change);
        return count(change.began);
    }

    [[nodiscard]] bool isCut(NodeId from, NodeId to, Time now) const override {
        return begun_ > ended_ && !reach_.leads(from, to, now);
    }
    [[nodiscard]] std::uint64_t outages() const override { return begun_; }

private:
    bool count(bool begins) {
        ++(begins ? begun_ : ended_);
        return begins;
    }
    [[nodiscard]] bool beginsHandover(LinkId link, Time now) const {
        if (!platform_.hasMovingNodes()) return false;
        const Time rounding = Time::fromNanoseconds(1000);  // a link's profile holds its times as doubles
        const auto [from, to] = platform_.topology().ends[link.index()];
        const NodeId node(std::min(from, to));  // nodes are the first vertices
        const EdgeDevice* device = node.index() < platform_.nodeCount() ? platform_.edgeDevices()->find(node) : nullptr;
        return device != nullptr && device->handoversUntil(now + rounding) > device->handoversUntil(now - rounding);
    }

    const Platform& platform_;
    NodeReach reach_;
    std::uint64_t begun_ = 0, ended_ = 0;
};

}  // namespace loom
