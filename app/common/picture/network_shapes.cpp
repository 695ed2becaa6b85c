// Cables with their loads, switches, and the lines of partitions and recoveries.
#include <algorithm>
#include <set>

#include "app/common/picture/cluster_frame.h"
#include "app/common/picture/recovery_arrows.h"
#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/model/platform/slow_links.h"

namespace loom::picture {

namespace {

// A cable, or the busiest one of a bundle.
struct CableState {
    const Wiring::Cable* cable = nullptr;
    LinkId link = {};  // its busier direction
    LinkLoad load = {};
    bool isCut = false, isMarked = false;

    [[nodiscard]] auto rank() const { return std::tuple(isMarked, isCut, load); }
};

bool isContended(const LinkLoad& load) { return load.flows > 1 && load.utilisation > 0.95; }
Ink inkOfLoad(const LinkLoad& load) {
    return isContended(load) ? Ink::warning : load.utilisation > 0 ? Ink::transfer : Ink::border;
}

CableState stateOfCable(const ClusterFrame& frame, const Wiring::Cable& cable) {
    CableState state{&cable, cable.links.front()};
    for (const LinkId link : cable.links) {
        if (const LinkLoad load = frame.loadOf ? frame.loadOf(link) : LinkLoad(); load > state.load) {
            state.load = load;
            state.link = link;
        }
        state.isCut |= isCut(frame.replay, link);
        state.isMarked |= link == frame.selected.link() || link == frame.hovered.link();
    }
    return state;
}

std::vector<CableState> statesOfCables(const ClusterFrame& frame) {
    std::vector<CableState> states;
    std::map<std::pair<const ClusterLayout::Group*, std::uint32_t>, CableState> bundles;
    for (const Wiring::Cable& cable : frame.wiring.cables) {
        const CableState state = stateOfCable(frame, cable);
        const ClusterLayout::Group* bundle = frame.wiring.isSwitch(cable.b) ? frame.layout.bundleOf(cable.a) : nullptr;
        if (bundle == nullptr) {
            states.push_back(state);
        } else if (!bundle->box.contains(frame.layout.box(cable.b).centre())) {
            CableState& all = bundles.try_emplace({bundle, cable.b}, state).first->second;
            const bool areCut = all.isCut && state.isCut;
            if (std::pair(state.isMarked, state.load) > std::pair(all.isMarked, all.load)) all = state;
            all.isCut = areCut;
        }
    }
    for (const auto& [key, state] : bundles) states.push_back(state);
    return states;
}

// A switch without room for its name takes the colour of its busiest cable.
void drawSwitches(const ClusterFrame& frame, const std::vector<CableState>& cables) {
    const std::vector<Topology::Vertex>& vertices = frame.wiring.topology.vertices;
    std::vector<LinkLoad> busiest(vertices.size());
    std::vector<int> whole(vertices.size()), cut(vertices.size());
    std::vector<LinkId> backplane(vertices.size());
    for (const LinkId link : frame.wiring.backplanes) backplane[frame.wiring.topology.ends[link.index()].from] = link;
    for (const CableState& state : cables) {
        for (const std::uint32_t end : {state.cable->a, state.cable->b}) {
            busiest[end] = std::max(busiest[end], state.load);
            ++(state.isCut ? cut : whole)[end];
        }
    }
    for (auto v = static_cast<std::uint32_t>(frame.platform().nodeCount()); v < vertices.size(); ++v) {
        const Rect& box = frame.layout.box(v);
        const Target target{.thing = backplane[v], .vertex = v};
        const bool isDown = cut[v] > 0 && whole[v] == 0;
        if (box.h < 0.5 * frame.line() || box.w < frame.line()) {
            frame.out.box(box, {isDown ? Ink::failed : busiest[v].flows > 0 ? inkOfLoad(busiest[v]) : Ink::edge}, {}, 0, target);
            continue;
        }
        const LinkLoad own = backplane[v].valid() && frame.loadOf ? frame.loadOf(backplane[v]) : LinkLoad();
        const Stroke outline{own.flows > 0 ? inkOfLoad(own) : Ink::edge, 1 + 2 * std::min(1.0, own.utilisation)};
        const std::string name = frame.out.nameOf(vertices[v].name);
        const std::string shown = (isDown ? "✕ " : "") + (name == "switch" ? frame.out.say(Text("switch", "network")) : name);
        // The pill grows with its name, unless it could then touch a neighbour that grows as much.
        const double growth = box.h < 0.9 * frame.line() ? 0 : std::max(0.0, (frame.out.widthOf(shown) + 8 - box.w) / 2);
        bool grows = growth > 0;
        for (std::uint32_t other = 0; grows && other < vertices.size(); ++other)
            grows = other == v || !frame.layout.box(other).meets(box.inset(-2 * growth, 0));
        const Rect pill = box.inset(grows ? -growth : 0, 0);
        frame.out.box(pill, {Ink::ground}, isDown ? Stroke{Ink::failed, 2, true} : outline, box.h, target);
        frame.out.text(pill.inset(3, 0), shown, {isDown ? Ink::failed : Ink::muted, 0.5});
    }
}

void drawLinesOfRing(const ClusterFrame& frame) {
    for (std::uint32_t b = 1; b < frame.platform().nodeCount(); ++b) {
        for (std::uint32_t a = 0; a < b; ++a) {
            std::vector<LinkId> route;
            if (!frame.platform().route(NodeId(a), NodeId(b), route)) continue;
            const bool isBroken = frame.history.areParted(NodeId(a), NodeId(b)) ||
                                  ranges::any_of(route, [&](LinkId link) { return isCut(frame.replay, link); });
            frame.out.line(frame.layout.path(a, b), isBroken ? Stroke{Ink::failed, 0.5, true} : Stroke{Ink::border, 1});
        }
    }
}

// The points within `area` that are equally near to nodes `a` and `b`, and nearer to no other: an edge of the Voronoi diagram.
Path borderBetween(const ClusterFrame& frame, std::uint32_t a, std::uint32_t b, const Rect& area) {
    const Point own = frame.layout.box(a).centre(), other = frame.layout.box(b).centre();
    const Point middle = (own + other) * 0.5, along = (other - own).normal();
    double low = -1e6, high = 1e6;
    const auto keepBehind = [&](Point point, Point outward) {
        const double slope = along.dot(outward), room = (point - middle).dot(outward);
        if (slope > 1e-6) high = std::min(high, room / slope);
        if (slope < -1e-6) low = std::max(low, room / slope);
        if (std::abs(slope) <= 1e-6 && room < 0) high = low;
    };
    for (const Point outward : {Point{1, 0}, {0, 1}}) {
        keepBehind({area.right(), area.bottom()}, outward);
        keepBehind({area.x, area.y}, outward * -1);
    }
    for (std::uint32_t n = 0; n < frame.platform().nodeCount() && low < high; ++n)
        if (const Point third = frame.layout.box(n).centre(); n != a && n != b) keepBehind((own + third) * 0.5, third - own);
    return high - low > 1e-3 ? Path{middle + along * low, middle + along * high} : Path();
}

}  // namespace

bool isCut(const Replay& replay, LinkId link) {
    const auto found = ranges::lower_bound(replay.links(), link, {}, &LinkStatus::link);
    return found != replay.links().end() && found->link == link && !found->up;
}

std::vector<LoadLabel> drawCables(const ClusterFrame& frame) {
    constexpr std::size_t kMaxCables = 200, kMaxOfMany = 30, kMaxLoadLabels = 4;
    if (frame.layout.request().isRing) {
        drawLinesOfRing(frame);
        return {};
    }
    const std::vector<CableState> all = statesOfCables(frame);
    std::vector<CableState> shown = all;
    stableSort(shown, {}, [](const CableState& state) { return state.rank(); });
    // Of many cables, the first idle ones suggest the wiring.
    const std::ptrdiff_t idle =
        ranges::count_if(shown, [](const CableState& state) { return state.rank() == CableState().rank(); });
    std::reverse(shown.begin(), shown.begin() + idle);
    const bool hasSwitches = frame.wiring.topology.vertices.size() > frame.platform().nodeCount();
    if (!hasSwitches && all.size() > 4 * frame.platform().nodeCount()) shown.erase(shown.begin(), shown.begin() + idle);
    if (all.size() > kMaxCables && shown.size() > kMaxOfMany) shown.erase(shown.begin(), shown.end() - kMaxOfMany);
    const double widest = frame.line() * (all.size() > 24 ? 0.14 : 0.36);
    for (const CableState& state : shown) {
        const Path path = frame.layout.path(state.cable->a, state.cable->b);
        const double width = (all.size() > 24 ? 1 : 1.5) + widest * std::min(1.0, state.load.utilisation);
        if (state.isMarked) frame.out.line(path, {state.isCut ? Ink::failed : Ink::accent, width + 3, state.isCut});
        // With only one direction cut, the other may still carry data.
        const bool isDead = state.isCut && state.load.utilisation == 0;
        frame.out.line(path, isDead ? Stroke{Ink::failed, 1.5, true} : Stroke{inkOfLoad(state.load), width}, {state.link});
        if (state.isCut) frame.out.cross(pathUntil(path, 0.5).back(), 0.5 * frame.line(), {state.link});
    }
    drawSwitches(frame, all);
    constexpr std::size_t kMaxCablesWithSpeeds = 16;
    const double slow = all.size() <= kMaxCablesWithSpeeds && !frame.wiring.sites ? slowBandwidthOf(frame.platform()) : 0;
    std::vector<LoadLabel> labels;
    for (auto state = shown.rbegin(); state != shown.rend() && labels.size() < kMaxLoadLabels && all.size() <= kMaxCables;
         ++state) {
        const double bandwidth = frame.platform().link(state->link).bandwidth;
        if (!isContended(state->load) && (bandwidth > slow || state->isCut)) continue;
        const Path path = frame.layout.path(state->cable->a, state->cable->b);
        const Point middle = path.size() > 4 ? pathUntil(path, 0.5).back() : (path.back() + path[path.size() - 2]) * 0.5;
        const Message text = isContended(state->load)
                                 ? Message("%1 transfers · %2", {state->load.flows, roundedPercent(state->load.utilisation)})
                                 : Message("slow link: %1", {roundedQuantity(bandwidth, Dimension::bandwidth)});
        labels.push_back({middle, text, state->link});
    }
    return labels;
}

void drawCutsInBundles(const ClusterFrame& frame) {
    for (const LinkStatus& link : frame.replay.links()) {
        const Wiring::Cable* cable = link.up ? nullptr : frame.wiring.cableOf(link.link);
        if (cable == nullptr || frame.layout.bundleOf(cable->a) == nullptr || !frame.replay.nodes()[cable->a].up) continue;
        const Rect& box = frame.layout.box(cable->a);
        frame.out.cross({box.centre().x, box.y}, 0.5 * frame.line(), {link.link});
    }
}

// In a large cluster, only the colour of the nodes that are cut off shows a partition.
std::vector<Path> drawPartitions(const ClusterFrame& frame) {
    constexpr std::size_t kMaxNodes = 100;
    std::vector<Path> lines;
    if (!frame.history.hasPartition() || frame.platform().nodeCount() > kMaxNodes) return lines;
    Rect area = frame.layout.request().area;
    area.takeTop(frame.layout.queue().h);
    for (std::uint32_t b = 1; b < frame.platform().nodeCount(); ++b)
        for (std::uint32_t a = 0; a < b; ++a)
            if (frame.history.areParted(NodeId(a), NodeId(b)))
                if (Path border = borderBetween(frame, a, b, area); !border.empty()) lines.push_back(std::move(border));
    Point top{0, HUGE_VAL};
    for (const Path& line : lines) {
        frame.out.line(line, {Ink::failed, 2.5, true});
        for (const double share : {0.15, 0.85})
            if (const Point point = pathUntil(line, share).back(); point.y < top.y) top = point;
    }
    if (!lines.empty()) frame.out.label(top, frame.out.say(Text("partition", "network")), {Ink::failed, 0.15});
    return lines;
}

void drawArch(const ClusterFrame& frame, const Rect& from, const Rect& to, Stroke stroke) {
    const double side = to.x > from.x ? 0.25 : -0.25;
    const Point a{from.centre().x + side * from.w, from.bottom() < to.y ? from.bottom() : from.y};
    const Point b{to.centre().x - side * to.w, to.bottom() < from.y ? to.bottom() : to.y};
    const double lift = std::min(4 * frame.line(), frame.line() + std::abs(a.x - b.x) / 6);
    frame.out.arrow(curveBetween(a, (a + b) * 0.5 - Point{0, std::abs(a.y - b.y) < 1 ? lift : 0}, b), stroke);
}

// One arrow leads from a failed rack to each rack that takes over, and otherwise from node to node.
void drawRecoveries(const ClusterFrame& frame) {
    const RecoveryArrows arrows = RecoveryArrows::at(frame.platform(), frame.replay, frame.failures);
    const auto boxOf = [&](NodeId node, bool isRack) {
        return isRack ? &frame.layout.groups()[frame.wiring.groupAt(node, frame.now())].box : &frame.layout.box(node.value);
    };
    std::set<std::pair<const Rect*, const Rect*>> drawn;
    for (const auto& [node, target] : arrows.targets) {
        for (const RecoveryArrows::Source& source : target.sources) {
            const Rect *from = boxOf(source.node, source.isRack), *to = boxOf(node, source.isRack);
            if (from == to || from->empty() || to->empty() || !drawn.emplace(from, to).second) continue;
            drawArch(frame, *from, *to, {Ink::retry, 1.5});
        }
    }
    for (const auto& [node, target] : arrows.targets) {
        const Rect& box = frame.layout.box(node.value);
        const Message counts =
            joinMessages({target.tasks > 0 ? Message("%1 %plural{task|tasks}1", {target.tasks}) : Message(),
                          target.blocks > 0 ? Message("%1 %plural{block|blocks}1", {target.blocks}) : Message()},
                         Text("%1, %2"));
        const std::string text = "↻ " + frame.out.say(counts);
        if (counts.empty() || frame.out.widthOf(text) > box.w || box.h < 1.9 * frame.line()) continue;
        if (frame.platform().nodeCount() <= 9)
            frame.out.label({box.centre().x, box.y}, text, {Ink::retry, 0.2});
        else
            frame.out.text(box.inset(3, 2).takeTop(frame.line()), text, {Ink::retry, 1});
    }
}

}  // namespace loom::picture
