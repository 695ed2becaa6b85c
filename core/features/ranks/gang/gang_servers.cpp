#include "core/features/ranks/gang/gang_servers.h"

#include <map>
#include <string_view>

#include "core/base/ranges.h"

namespace loom {

GangServers::GangServers(const Platform& platform) : serverOf_(platform.nodeCount()) {
    std::map<std::string_view, std::uint32_t> numbers;
    for (std::size_t index = 0; index < platform.nodeCount(); ++index) {
        const NodeId node(index);
        if (!platform.computes(node)) continue;
        const std::string& group = platform.node(node).group;
        const std::uint32_t server = group.empty() ? count() : numbers.emplace(group, count()).first->second;
        if (server == count()) nodes_.emplace_back();
        nodes_[server].push_back(node);
        serverOf_[index] = server;
    }
}

std::vector<NodeId> GangServers::working(std::optional<std::uint32_t> spares) const {
    std::vector<NodeId> nodes;
    for (std::uint32_t server = 0; server + spares.value_or(0) < count(); ++server)
        nodes.insert(nodes.end(), nodes_[server].begin(), nodes_[server].end());
    return nodes;
}

std::uint32_t GangServers::countOf(const std::vector<NodeId>& nodes) const {
    std::vector<bool> used(count());
    for (const NodeId node : nodes) used[of(node)] = true;
    return static_cast<std::uint32_t>(ranges::count(used, true));
}

}  // namespace loom
