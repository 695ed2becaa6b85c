#include "core/model/platform/zones/cable_router.h"

#include <utility>

#include "core/model/platform/zones/zone_tree.h"

namespace loom {

namespace {

std::shared_ptr<const Router> shortestPaths(std::uint32_t points, std::vector<DeclaredRoute> hops,
                                            std::span<const LinkInfo> links) {
    double allLatencies = 0;
    for (const LinkInfo& link : links) allLatencies += link.latency;
    GraphOptions options;
    options.trees = points;  // the zone bounds their memory
    // The latencies of a whole route weigh less than one cable, so they only break ties.
    for (const DeclaredRoute& hop : hops)
        options.weights.push_back(1 + (allLatencies > 0 ? links[hop.links[0].index()].latency / allLatencies / 2 : 0));
    return std::make_shared<OneZone>(graphZone(points, std::move(hops), LinkId::none(), std::move(options)), true);
}

// A leaf is a node whose only cable leads to a switch. Searching without the leaves costs a search for each rack, not for each
// node.
class LeafRouter final : public Router {
public:
    LeafRouter(const std::vector<bool>& isLeaf, std::vector<DeclaredRoute> hops, std::span<const LinkInfo> links)
        : ports_(isLeaf.size()) {
        std::uint32_t points = 0;
        for (std::size_t vertex = 0; vertex < ports_.size(); ++vertex)
            if (!isLeaf[vertex]) ports_[vertex].point = NodeId(points++);
        std::vector<DeclaredRoute> inner;
        for (DeclaredRoute& hop : hops) {
            Port &from = ports_[hop.from], &to = ports_[hop.to];
            if (hop.from == hop.to) {
                from.loopback = hop.links.front();
            } else if (isLeaf[hop.from]) {
                from.point = to.point;
                from.up = std::move(hop.links);
            } else if (isLeaf[hop.to]) {
                to.down = hop.links.front();
            } else {
                inner.push_back({from.point.value, to.point.value, std::move(hop.links), {}});
            }
        }
        inner_ = shortestPaths(points, std::move(inner), links);
    }

    bool route(NodeId from, NodeId to, std::vector<LinkId>& out) const override {
        const Port &source = ports_[from.index()], &target = ports_[to.index()];
        if (from == to) {
            if (source.loopback.valid()) out.push_back(source.loopback);
            return true;
        }
        out.insert(out.end(), source.up.begin(), source.up.end());
        if (!inner_->route(source.point, target.point, out)) {
            out.resize(out.size() - source.up.size());
            return false;
        }
        if (target.down.valid()) out.push_back(target.down);
        return true;
    }

private:
    struct Port {
        NodeId point{};  // the vertex in `inner_`; for a leaf, its switch
        std::vector<LinkId> up{};
        LinkId down{}, loopback{};
    };
    std::vector<Port> ports_;  // by vertex
    std::shared_ptr<const Router> inner_;
};

}  // namespace

std::shared_ptr<const Router> cableRouter(std::uint32_t nodes, std::uint32_t vertices, std::vector<DeclaredRoute> hops,
                                          std::span<const LinkInfo> links) {
    std::vector<std::uint32_t> cables(vertices, 0);
    for (const DeclaredRoute& hop : hops) cables[hop.from] += hop.from != hop.to;
    std::vector<bool> isLeaf(vertices, false);
    std::uint32_t leaves = 0;
    for (const DeclaredRoute& hop : hops) {
        if (hop.from >= nodes || hop.to < nodes || cables[hop.from] != 1) continue;
        isLeaf[hop.from] = true;
        ++leaves;
    }
    // Meshes have long routes, whose costs the plain router finds a row at a time.
    if (2 * leaves < nodes) return shortestPaths(vertices, std::move(hops), links);
    return std::make_shared<LeafRouter>(isLeaf, std::move(hops), links);
}

}  // namespace loom
