#include "core/scenario/cluster/link_graph.h"

#include <algorithm>
#include <memory>
#include <numeric>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/stable_sort.h"
#include "core/model/graph/strong_components.h"
#include "core/model/platform/platform_draft.h"
#include "core/model/platform/zones/cable_router.h"
#include "core/model/platform/zones/zones.h"

namespace loom {

namespace {

std::string graphPlace(const char* list, std::size_t index, const char* key) {
    return std::string("platform.links.graph.") + list + "[" + std::to_string(index) + "]." + key;
}

// Nodes in the bottom row, next to those on the same switch; switches above them by their distance from a computing node.
void placeInTiers(Topology& topology, std::size_t nodes, NodeId storage) {
    const std::size_t count = topology.vertices.size();
    std::vector<std::vector<std::uint32_t>> neighbours(count);
    for (const auto [from, to] : topology.ends) {
        neighbours[from].push_back(to);
        neighbours[to].push_back(from);
    }
    std::vector<std::vector<std::uint32_t>> tiers(1, std::vector<std::uint32_t>(nodes));
    std::iota(tiers[0].begin(), tiers[0].end(), 0u);
    stableSort(tiers[0], {}, [&](std::uint32_t node) { return neighbours[node].empty() ? node : neighbours[node][0]; });
    std::vector<bool> placed(count, false);
    while (!tiers.back().empty()) {
        std::vector<std::uint32_t> above;
        for (const std::uint32_t vertex : tiers.back())
            for (const std::uint32_t next : neighbours[vertex]) {
                if (next < nodes || placed[next] || vertex == storage.value) continue;
                placed[next] = true;
                above.push_back(next);
            }
        tiers.push_back(std::move(above));
    }
    for (auto vertex = static_cast<std::uint32_t>(nodes); vertex < count; ++vertex)
        if (!placed[vertex]) tiers.back().push_back(vertex);
    if (tiers.back().empty()) tiers.pop_back();
    for (std::size_t t = 0; t < tiers.size(); ++t)
        for (std::size_t i = 0; i < tiers[t].size(); ++i) {
            topology.vertices[tiers[t][i]].x = inRow(i, tiers[t].size(), 0).x;
            topology.vertices[tiers[t][i]].y = 1 - inRow(t, tiers.size(), 0).x;
        }
}

class LinkGraphBuilder {
public:
    explicit LinkGraphBuilder(const InlinePlatform& description) : description_(description), graph_(*description.graph) {}

    Result<Platform> build(std::vector<NodeInfo> nodes, NodeId storage) {
        for (const InlineNode& node : description_.nodes) addVertex(node.id, onCircle(topology_.vertices.size(), nodes.size()));
        for (std::size_t i = 0; i < graph_.switches.size(); ++i)
            if (!addVertex(graph_.switches[i].id, {}))
                return failureAt(graphPlace("switches", i, "id"), "another node or switch is called '%1'",
                                 {graph_.switches[i].id});
        inner_.resize(topology_.vertices.size());
        for (std::size_t i = 0; i < graph_.cables.size(); ++i)
            if (const Status added = addCable(i); !added) return added.error();
        if (description_.positions.size() == topology_.vertices.size())
            placeAsDrawn();
        else if (graph_.switches.size() > 1)
            placeInTiers(topology_, nodes.size(), storage);
        std::string words = std::to_string(nodes.size()) + " nodes, " + std::to_string(graph_.cables.size()) + " cables";
        std::shared_ptr<const Router> router = makeRouter();
        Result<Platform> platform =
            Platform::make(std::move(nodes), std::move(links_), std::move(router), storage, std::move(words));
        if (!platform) return failureAt("platform", platform.error().cause);
        platform->setTopology(std::move(topology_));
        return platform;
    }

private:
    bool addVertex(const std::string& name, PlatformDraft::Spot spot) {
        topology_.vertices.push_back({name, spot.x, spot.y});
        return vertices_.emplace(name, static_cast<std::uint32_t>(topology_.vertices.size() - 1)).second;
    }

    Result<std::uint32_t> findEnd(const std::string& name, std::size_t cable, const char* key) const {
        if (const auto found = vertices_.find(name); found != vertices_.end()) return found->second;
        std::vector<std::string> names;
        for (auto vertex = topology_.vertices.rbegin(); vertex != topology_.vertices.rend() && names.size() < 1000; ++vertex)
            names.push_back(vertex->name);
        return failureAt(graphPlace("cables", cable, key), "no node or switch is called '%1'%2", {name, didYouMean(name, names)});
    }

    Status addCable(std::size_t index) {
        const InlineCable& cable = graph_.cables[index];
        const Result<std::uint32_t> from = findEnd(cable.from, index, "from"), to = findEnd(cable.to, index, "to");
        if (!from) return from.error();
        if (!to) return to.error();
        const std::vector<std::string> names = cableLinks(cable);
        if (!cableNames_.insert(cableName(cable)).second)
            return failureAt(graphPlace("cables", index, "id"), "two cables are called '%1'", {cableName(cable)});
        for (const std::string& name : names)
            if (!linkNames_.insert(name).second)
                return failureAt(graphPlace("cables", index, "id"), "two links are called '%1'", {name});
        if (names.size() == 1 && cable.backBandwidth > 0)
            return failureAt(graphPlace("cables", index, "backBandwidth"), "this cable is one link, so it has one bandwidth");
        const LinkId forth(links_.size());
        links_.push_back({names[0], cable.bandwidth, cable.latency, cable.sharing});
        topology_.ends.push_back({*from, *to});
        if (*from == *to) {
            if (std::exchange(inner_[*from], forth).valid())
                return failureAt(graphPlace("cables", index, "to"), "'%1' has two cables to itself", {cable.to});
            return Done{};
        }
        if (names.size() == 2) {
            links_.push_back(
                {names[1], cable.backBandwidth > 0 ? cable.backBandwidth : cable.bandwidth, cable.latency, cable.sharing});
            topology_.ends.push_back({*to, *from});
        }
        routes_.push_back({*from, *to, {forth}, {}});
        routes_.push_back({*to, *from, {LinkId(links_.size() - 1)}, {}});
        return Done{};
    }

    std::shared_ptr<const Router> makeRouter() {
        const std::size_t nodes = description_.nodes.size();
        for (DeclaredRoute& route : routes_)
            if (route.to >= nodes && inner_[route.to].valid()) route.links.push_back(inner_[route.to]);
        for (std::uint32_t node = 0; node < nodes; ++node)
            if (inner_[node].valid()) routes_.push_back({node, node, {inner_[node]}, {}});
        return cableRouter(static_cast<std::uint32_t>(nodes), static_cast<std::uint32_t>(inner_.size()), std::move(routes_),
                           links_);
    }

    void placeAsDrawn() {
        const auto [left, right] = std::ranges::minmax_element(description_.positions, {}, &InlinePosition::x);
        const auto [top, bottom] = std::ranges::minmax_element(description_.positions, {}, &InlinePosition::y);
        const auto unit = [](double value, double low, double high) {
            return static_cast<float>(high > low ? 0.08 + 0.84 * (value - low) / (high - low) : 0.5);
        };
        for (const InlinePosition& position : description_.positions) {
            Topology::Vertex& vertex = topology_.vertices[vertices_.at(position.id)];
            vertex.x = unit(position.x, left->x, right->x);
            vertex.y = unit(position.y, top->y, bottom->y);
        }
    }

    const InlinePlatform& description_;
    const InlineLinkGraph& graph_;
    std::unordered_map<std::string_view, std::uint32_t> vertices_;
    std::unordered_set<std::string> cableNames_, linkNames_;
    std::vector<LinkInfo> links_;
    std::vector<LinkId> inner_;  // by vertex: its loopback or backplane link, or none()
    std::vector<DeclaredRoute> routes_;
    Topology topology_;
};

}  // namespace

std::string cableName(const InlineCable& cable) { return cable.id.empty() ? cable.from + "-" + cable.to : cable.id; }

std::vector<std::string> cableLinks(const InlineCable& cable) {
    if (cable.halfDuplex || cable.from == cable.to) return {cableName(cable)};
    if (cable.id.empty()) return {cableName(cable), cable.to + "-" + cable.from};
    return {cable.id + ".up", cable.id + ".down"};
}

Result<Platform> linkGraphPlatform(const InlinePlatform& description, std::vector<NodeInfo> nodes, NodeId storage) {
    if (description.graph->cables.size() > kMaxGraphCables)
        return failureAt("platform.links.graph.cables", "more than %1 cables", {kMaxGraphCables});
    return LinkGraphBuilder(description).build(std::move(nodes), storage);
}

Status checkPositions(const InlinePlatform& description) {
    if (description.positions.empty()) return Done{};
    std::unordered_map<std::string_view, bool> placed;
    for (const InlineNode& node : description.nodes) placed.emplace(node.id, false);
    if (description.graph)
        for (const InlineSwitch& each : description.graph->switches) placed.emplace(each.id, false);
    for (std::size_t i = 0; i < description.positions.size(); ++i) {
        const std::string& id = description.positions[i].id;
        const auto found = placed.find(id);
        if (found != placed.end() && !std::exchange(found->second, true)) continue;
        return failureAt(
            "platform.positions[" + std::to_string(i) + "].id",
            found == placed.end() ? Message("no node or switch is called '%1'", {id}) : Message("'%1' has two positions", {id}));
    }
    return Done{};
}

std::vector<NodeId> disconnectedNodes(const Platform& platform) {
    const Topology& topology = platform.topology();
    std::vector<std::pair<std::uint32_t, std::uint32_t>> edges;
    for (const auto [from, to] : topology.ends) {
        edges.emplace_back(from, to);
        edges.emplace_back(to, from);
    }
    const std::vector<std::uint32_t> part = strongComponents(static_cast<std::uint32_t>(topology.vertices.size()), edges);
    std::vector<double> power(part.size(), 0);
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        power[part[n]] += platform.node(NodeId(n)).speed * platform.node(NodeId(n)).cores;
    std::uint32_t chosen = part[0];
    for (std::size_t n = 1; n < platform.nodeCount(); ++n)
        if (power[part[n]] > power[chosen]) chosen = part[n];
    if (platform.storage().valid() && power[part[platform.storage().index()]] > 0) chosen = part[platform.storage().index()];
    std::vector<NodeId> outside;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        if (part[n] != chosen) outside.emplace_back(n);
    return outside;
}

}  // namespace loom
