// Which nodes fail and are replaced together, and where ranks go at first.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/model/platform/platform.h"

namespace loom {

// A server is the computing nodes of one group; a node without a group is one alone. Numbered in the order of their first nodes.
class GangServers {
public:
    explicit GangServers(const Platform& platform);

    [[nodiscard]] std::uint32_t count() const { return static_cast<std::uint32_t>(nodes_.size()); }
    // The server of a node that computes.
    [[nodiscard]] std::uint32_t of(NodeId node) const { return serverOf_[node.index()]; }
    [[nodiscard]] const std::vector<NodeId>& nodes(std::uint32_t server) const { return nodes_[server]; }
    // The nodes of all but the last `spares` servers, server by server.
    [[nodiscard]] std::vector<NodeId> working(std::optional<std::uint32_t> spares) const;
    // How many servers these nodes are on.
    [[nodiscard]] std::uint32_t countOf(const std::vector<NodeId>& nodes) const;

private:
    std::vector<std::uint32_t> serverOf_;
    std::vector<std::vector<NodeId>> nodes_;
};

}  // namespace loom
