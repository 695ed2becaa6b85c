#include "core/features/edge/server_classes.h"

#include <array>
#include <utility>

#include "core/model/platform/location.h"

namespace loom {

ServerClasses::ServerClasses(const Platform& platform, std::span<const NodeId> servers)
    : platform_(&platform), devices_(platform.edgeDevices() != nullptr ? *platform.edgeDevices() : EdgeDevices(platform)) {
    std::map<std::tuple<NodeTier, double, std::uint32_t, std::size_t>, std::size_t> latest;  // in byHardware_
    for (const NodeId server : servers) {
        const NodeInfo& node = platform.node(server);
        const auto [entry, isNew] = latest.try_emplace({locationOf(node).tier, node.speed, node.cores, node.accelerators.size()});
        const NodeInfo& like = isNew ? node : platform.node(byHardware_[entry->second].front());
        if (isNew || like.rates != node.rates || like.accelerators != node.accelerators) {
            entry->second = byHardware_.size();
            byHardware_.emplace_back();
        }
        byHardware_[entry->second].push_back(server);
    }
}

std::span<const std::vector<NodeId>> ServerClasses::seenFrom(NodeId device, Time now) {
    const std::optional<EdgeDevices::Access> access = devices_.accessAt(device, now);
    if (!access) return {};
    std::vector<std::vector<NodeId>>& classes =
        known_[{access->site, platform_->link(access->up).bandwidth, platform_->link(access->down).bandwidth}];
    if (!classes.empty()) return classes;
    for (const std::vector<NodeId>& alike : byHardware_) {
        std::map<std::array<double, 4>, std::vector<NodeId>> byPaths;
        for (const NodeId server : alike) {
            const PathCost up = platform_->pathCostAt(device, server, now), down = platform_->pathCostAt(server, device, now);
            byPaths[{up.latency, up.bandwidth, down.latency, down.bandwidth}].push_back(server);
        }
        for (auto& entry : byPaths) classes.push_back(std::move(entry.second));
    }
    return classes;
}

}  // namespace loom
