// The edge devices of a platform: their power, and the site to which each is attached over time.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/model/platform/edge_device_spec.h"
#include "core/model/platform/platform.h"

namespace loom {

// A switch to which devices can attach.
struct AccessSite {
    std::string name;
    std::uint32_t vertex = 0;  // of the topology
    NodeId anchor;             // a node that is cabled to it; visitors borrow its routes
};

struct EdgeDevice {
    NodeId node;
    DevicePower power;
    Time leaves = Time::never();
    // A device either follows `moves`, or goes round the sites at a constant speed.
    std::vector<std::pair<Time, std::uint32_t>> moves = {};  // when to which site, ascending
    Time firstHandover = Time::never(), dwell = Time::never();
    bool goesBackwards = false;
    bool isInterrupted = false;  // its handovers take its links down

    [[nodiscard]] std::uint64_t handoversUntil(Time time) const;  // including one at `time`
};

// Movement does not depend on the run, so this is immutable once the platform has it.
class EdgeDevices {
public:
    explicit EdgeDevices(const Platform& platform);
    // Makes the nodes devices, and gives their links in `platform` the interruptions of their handovers. The place of an error is
    // a key of `spec`.
    Status add(const EdgeDeviceSpec& spec, std::span<const NodeId> nodes, Platform& platform, std::uint64_t seed);

    [[nodiscard]] const std::vector<EdgeDevice>& all() const { return devices_; }
    [[nodiscard]] const EdgeDevice* find(NodeId node) const;  // null for other nodes
    [[nodiscard]] bool anyMoves() const { return anyMoves_; }
    [[nodiscard]] const std::vector<AccessSite>& sites() const { return sites_; }
    // An index into sites(); none for a node that never moves.
    [[nodiscard]] std::optional<std::uint32_t> siteAt(NodeId node, Time time) const;
    // The site of a node and its two links to it. None unless its only cable leads to a site.
    struct Access {
        std::uint32_t site = 0;
        LinkId up, down;
    };
    [[nodiscard]] std::optional<Access> accessAt(NodeId node, Time time) const;
    // Implements Platform::routeAt().
    bool route(const Platform& platform, NodeId from, NodeId to, Time time, std::vector<LinkId>& out) const;

private:
    static constexpr std::uint32_t kNone = 0xFFFFFFFFu;
    struct Attachment {
        LinkId up, down;
        std::uint32_t home = kNone;    // in sites_; kNone unless the node's only cable leads to a site
        std::uint32_t device = kNone;  // in devices_
    };
    Result<Profile> planMoves(const EdgeDeviceSpec& spec, EdgeDevice& device) const;

    std::vector<EdgeDevice> devices_;
    std::vector<Attachment> nodes_;
    std::vector<AccessSite> sites_;
    std::uint32_t ringSize_ = 0;  // devices go round the first so many sites
    bool anyMoves_ = false;
};

}  // namespace loom
