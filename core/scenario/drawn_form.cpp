#include "core/scenario/drawn_form.h"

#include <algorithm>
#include <map>
#include <tuple>
#include <unordered_set>
#include <utility>

#include "core/base/ranges.h"
#include "core/scenario/cluster/link_graph.h"
#include "core/scenario/inline_form.h"
#include "core/scenario/resolve/resolve_inline.h"

namespace loom {

namespace {

constexpr std::size_t kComparedNodes = 64;
constexpr std::size_t kMaxMeshedNodes = 16;  // larger platforms are unreadable as a full mesh
constexpr double kFastestCable = 1e18;       // B/s, for a route without links

class CableDrawer {
public:
    explicit CableDrawer(const Platform& platform) : platform_(platform) {
        form_.platform.nodes = inlineNodes(platform);
        form_.links.resize(platform.linkCount());
        for (const InlineNode& node : form_.platform.nodes) vertices_.push_back(node.id);
        vertexNames_.insert(vertices_.begin(), vertices_.end());
    }

    DrawnForm alongTopology() {
        const Topology& topology = platform_.topology();
        for (std::size_t v = platform_.nodeCount(); v < topology.vertices.size(); ++v) addSwitch(topology.vertices[v].name);
        std::vector<std::vector<LinkId>> cables;
        std::map<std::pair<std::uint32_t, std::uint32_t>, std::size_t> unpaired;
        for (std::size_t l = 0; l < topology.ends.size(); ++l) {
            const auto [from, to] = topology.ends[l];
            const auto other = unpaired.find({to, from});
            if (from == to && (from < platform_.nodeCount() || other != unpaired.end())) continue;
            if (other == unpaired.end()) {
                unpaired[{from, to}] = cables.size();
                cables.push_back({LinkId(l)});
            } else {
                cables[other->second].emplace_back(l);
                unpaired.erase(other);
            }
        }
        for (const std::vector<LinkId>& links : cables) addCableOf(links, topology.ends[links[0].index()]);
        return finish();
    }

    // Draws a cable for every pair, with the cost of its route.
    DrawnForm asMesh() {
        for (std::size_t a = 0; a < platform_.nodeCount(); ++a)
            for (std::size_t b = a + 1; b < platform_.nodeCount(); ++b)
                if (const PathCost cost = platform_.pathCost(NodeId(a), NodeId(b)); cost.reachable)
                    add({{}, vertices_[a], vertices_[b], std::min(cost.bandwidth, kFastestCable), cost.latency});
        return finish();
    }

    // Draws the routes from the first node, with a switch between any two of their links.
    DrawnForm asTree() {
        std::map<std::tuple<std::uint32_t, LinkId, LinkId>, std::uint32_t>
            reached;  // by vertex, link and the backplane behind it
        for (std::uint32_t node = 1; node < platform_.nodeCount(); ++node) {
            std::vector<LinkId> route;
            if (!platform_.route(NodeId(0), NodeId(node), route)) continue;
            std::uint32_t at = 0;
            for (std::size_t i = 0; i + 1 < route.size(); ++i) {
                const LinkId link = route[i];
                const bool besideNode = i + 3 == route.size() || (i == 0 && route.size() > 3);
                const LinkId backplane = besideNode && isInner(route[i + 1]) ? route[++i] : LinkId::none();
                const auto [next, isNew] =
                    reached.try_emplace({at, link, backplane}, static_cast<std::uint32_t>(vertices_.size()));
                if (isNew) {
                    addSwitch(i + 2 == route.size() ? platform_.node(NodeId(node)).group : std::string());
                    addCableOf(withOpposite(link), {at, next->second});
                    if (backplane.valid()) addCableOf({backplane}, {next->second, next->second});
                }
                at = next->second;
            }
            if (route.empty())
                add({{}, vertices_[at], vertices_[node], kFastestCable});
            else
                addCableOf(withOpposite(route.back()), {at, node});
        }
        return finish();
    }

private:
    [[nodiscard]] bool isInner(LinkId link) const {
        const std::vector<Topology::Ends>& ends = platform_.topology().ends;
        return link.index() < ends.size() && ends[link.index()].from == ends[link.index()].to;
    }

    // The two directions of a cable have neighbouring numbers.
    [[nodiscard]] std::vector<LinkId> withOpposite(LinkId link) const {
        const std::vector<Topology::Ends>& ends = platform_.topology().ends;
        for (const std::size_t other : {link.index() - 1, link.index() + 1})
            if (other < ends.size() && !isInner(link) && ends[other].from == ends[link.index()].to &&
                ends[other].to == ends[link.index()].from)
                return {link, LinkId(other)};
        return {link};
    }

    void addSwitch(const std::string& wanted) {
        std::string name = wanted.empty() ? "switch" : wanted;
        while (!vertexNames_.insert(name).second) name += "-" + std::to_string(vertices_.size());
        vertices_.push_back(name);
        graph_.switches.push_back({name, {}});
    }

    // Adds a cable, and returns the names of its links.
    std::vector<std::string> add(InlineCable cable) {
        const auto taken = [&](const std::string& name) { return cableNames_.contains(name); };
        while (taken(cableName(cable)) || ranges::any_of(cableLinks(cable), taken))
            cable.id = cableName(cable) + "-" + std::to_string(graph_.cables.size());
        std::vector<std::string> names = cableLinks(cable);
        cableNames_.insert(cableName(cable));
        cableNames_.insert(names.begin(), names.end());
        graph_.cables.push_back(std::move(cable));
        return names;
    }

    void addCableOf(const std::vector<LinkId>& links, Topology::Ends ends) {
        const LinkInfo &forth = platform_.link(links.front()), &back = platform_.link(links.back());
        InlineCable cable{{}, vertices_[ends.from], vertices_[ends.to], forth.bandwidth, forth.latency};
        if (back.bandwidth != forth.bandwidth) cable.backBandwidth = back.bandwidth;
        cable.halfDuplex = links.size() == 1 && ends.from != ends.to;
        cable.sharing = forth.sharing;
        if (forth.name != cableName(cable)) cable.id = forth.name;
        if (links.size() == 2 && cable.id.ends_with("_DOWN")) cable.id.resize(cable.id.size() - 5);
        if (links.size() == 2 && (cable.id.ends_with(".up") || cable.id.ends_with("_UP"))) cable.id.resize(cable.id.size() - 3);
        const std::vector<std::string> names = add(std::move(cable));
        for (std::size_t i = 0; i < links.size(); ++i) {
            if (form_.links[links[i].index()].empty()) form_.links[links[i].index()] = names[i];
            addInlineProfiles(platform_.link(links[i]), names[i], form_.platform.profiles);
        }
    }

    DrawnForm finish() {
        for (std::uint32_t node = 0; node < platform_.nodeCount(); ++node)
            if (std::vector<LinkId> loop; platform_.route(NodeId(node), NodeId(node), loop) && loop.size() == 1)
                addCableOf(loop, {node, node});
        form_.platform.graph = std::move(graph_);
        return std::move(form_);
    }

    const Platform& platform_;
    DrawnForm form_;
    InlineLinkGraph graph_;
    std::vector<std::string> vertices_;
    std::unordered_set<std::string> vertexNames_, cableNames_;
};

enum class RouteMatch : std::uint8_t { same, different, lost };

RouteMatch compareRoutes(const Platform& original, const Platform& drawn, const std::vector<std::string>& names) {
    const std::size_t count = original.nodeCount(), samples = std::min(count, kComparedNodes);
    const auto sample = [&](std::size_t i) { return NodeId(i * (count - 1) / std::max<std::size_t>(1, samples - 1)); };
    const auto sameLink = [&](LinkId a, LinkId b) {
        return names[a.index()] == drawn.link(b).name && original.link(a).latency == drawn.link(b).latency;
    };
    RouteMatch match = RouteMatch::same;
    for (std::size_t pair = 0; pair < samples * samples; ++pair) {
        const NodeId from = sample(pair / samples), to = sample(pair % samples);
        if (from == to) continue;
        std::vector<LinkId> before, after;
        const bool joined = original.route(from, to, before), joins = drawn.route(from, to, after);
        const bool incomplete = ranges::any_of(before, [&](LinkId link) { return names[link.index()].empty(); });
        if (joined && (!joins || (incomplete && count <= kMaxMeshedNodes))) return RouteMatch::lost;
        if (joined != joins || original.extraLatency(from, to) != 0 || !std::ranges::equal(before, after, sameLink))
            match = RouteMatch::different;
    }
    return match;
}

}  // namespace

Result<DrawnForm> drawnForm(const Platform& platform) {
    if (platform.linkCount() > 2 * kMaxGraphCables) return failureAt("platform", "more than %1 cables", {kMaxGraphCables});
    DrawnForm form = CableDrawer(platform).alongTopology();
    const Result<Platform> drawn = buildInlinePlatform(form.platform);
    if (!drawn) return drawn.error();
    const RouteMatch match = compareRoutes(platform, *drawn, form.links);
    if (match == RouteMatch::lost)
        return platform.nodeCount() <= kComparedNodes ? CableDrawer(platform).asMesh() : CableDrawer(platform).asTree();
    form.sameRoutes = match == RouteMatch::same;
    return form;
}

}  // namespace loom
