// The switches and cables of a platform, and the racks or sites of its nodes.
#pragma once

#include <optional>
#include <vector>

#include "app/common/picture/derive_topology.h"
#include "core/results/sites/site_map.h"

namespace loom::picture {

// The platform must outlive it. Vertices are the nodes, followed by the switches.
struct Wiring {
    // All links between two vertices, of which `a` is the smaller.
    struct Cable {
        std::uint32_t a, b;
        std::vector<LinkId> links;
    };
    // A site, or else a rack, or else the nodes of one switch.
    struct Group {
        std::string name;
        NodeTier tier = NodeTier::cloud;
        std::uint32_t access = kNoVertex;  // the switch of its first node
    };
    static constexpr std::size_t kMaxCables = 40'000;

    explicit Wiring(const Scenario& scenario);

    [[nodiscard]] bool isSwitch(std::uint32_t vertex) const { return vertex >= platform->nodeCount(); }
    // A device changes its site when it is handed over.
    [[nodiscard]] std::uint32_t groupAt(NodeId node, Time time) const {
        return sites ? sites->siteOf(node, time) : homes[node.index()];
    }
    [[nodiscard]] std::vector<LinkId> linksAt(std::uint32_t vertex) const;
    // Null for a link within a vertex, such as a backplane, and beyond kMaxCables.
    [[nodiscard]] const Cable* cableOf(LinkId link) const;
    // The vertices that a route passes, with both ends.
    [[nodiscard]] std::vector<std::uint32_t> verticesOf(NodeId from, NodeId to, const std::vector<LinkId>& route) const;

    const Platform* platform;
    Topology topology;
    std::vector<Cable> cables;
    std::vector<std::uint32_t> cableNumbers;  // by link
    std::vector<LinkId> backplanes;           // the links within switches
    std::optional<SiteMap> sites;             // if there are several; the groups then have their numbers
    std::vector<Group> groups;
    std::vector<std::uint32_t> homes;  // by node: its group at the start
};

}  // namespace loom::picture
