// Groups the servers that look alike from a device, so that a policy can rule out a whole class by one estimate.
#pragma once

#include <map>
#include <span>
#include <tuple>
#include <vector>

#include "core/model/platform/edge_devices.h"

namespace loom {

// Refers to the platform, which must outlive it.
class ServerClasses {
public:
    ServerClasses(const Platform& platform, std::span<const NodeId> servers);

    // The servers of a class are in their given order, and have the same tier, processors and path costs from and to the device.
    // Empty if the device is not attached to a site.
    std::span<const std::vector<NodeId>> seenFrom(NodeId device, Time now);

private:
    const Platform* platform_;
    EdgeDevices devices_;
    std::vector<std::vector<NodeId>> byHardware_;
    // By the site, and the bandwidths of a device's own links.
    std::map<std::tuple<std::uint32_t, double, double>, std::vector<std::vector<NodeId>>> known_;
};

}  // namespace loom
