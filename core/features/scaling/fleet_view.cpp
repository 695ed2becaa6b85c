#include "core/features/scaling/fleet_view.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

FleetNodes::FleetNodes(std::size_t nodes, std::size_t kinds)
    : rows_(nodes),
      byKind_(kinds),
      all_(nodes),
      starting_(nodes),
      busy_(nodes),
      unused_(nodes),
      withRoom_(nodes),
      withResults_(nodes) {}

void FleetNodes::put(const FleetNode& node) {
    const NodeId id = node.id;
    assert(!all_.contains(id) || rows_[id.index()].kind == node.kind);
    if (!all_.contains(id)) ++byKind_[node.kind];
    all_.set(id);
    starting_.set(id, node.starting);
    busy_.set(id, !node.starting && !node.isIdle());
    unused_.set(id, node.isUnused());
    withRoom_.set(id, node.free.cores > 0 || node.free.devices > 0);
    withResults_.set(id, node.resultBytes != 0);
    rows_[id.index()] = node;
}

void FleetNodes::erase(NodeId id) {
    if (!contains(id)) return;
    --byKind_[rows_[id.index()].kind];
    for (NodeSet* subset : {&all_, &starting_, &busy_, &unused_, &withRoom_, &withResults_}) subset->set(id, false);
}

// Starting and unused nodes usually suffice, so the many others are visited only if needed.
std::vector<NodeId> nodesToRemove(const FleetView& view, std::uint32_t count) {
    const auto tierOf = [](const FleetNode& node) { return node.starting ? 0 : (node.pinned ? 3 : 1) + (node.isIdle() ? 0 : 1); };
    const auto hasMoreRoom = [](const FleetNode* a, const FleetNode* b) { return a->free.cores > b->free.cores; };
    std::vector<std::uint32_t> gone(view.kinds.size());
    std::vector<const FleetNode*> nodes;
    std::vector<NodeId> out;
    nodes.reserve(count);
    out.reserve(count);
    for (int tier = 0; tier < 5 && out.size() < count; ++tier) {
        nodes.clear();
        for (const FleetNode& node : tier == 0 ? view.nodes.starting() : tier == 1 ? view.nodes.unused() : view.nodes.all())
            if (tierOf(node) == tier && gone[node.kind] < view.kinds[node.kind].removable) nodes.push_back(&node);
        std::ranges::reverse(nodes);
        if (!std::ranges::is_sorted(nodes, hasMoreRoom)) stableSort(nodes, hasMoreRoom);
        for (const FleetNode* node : nodes)
            if (out.size() < count && gone[node->kind]++ < view.kinds[node->kind].removable) out.push_back(node->id);
    }
    return out;
}

ScaleOrder orderTo(const FleetView& view, std::uint32_t target, ScaleReason reason) {
    ScaleOrder order;
    order.reason = reason;
    if (target > view.most) order.reason.limit = ScaleLimit::most;
    if (target < view.least) order.reason.limit = ScaleLimit::least;
    target = std::min(std::max(target, view.least), view.most);
    if (target > view.size()) order.add = target - view.size();
    if (target < view.size()) order.remove = nodesToRemove(view, view.size() - target);
    return order;
}

std::vector<NodeId> idleFor(const FleetView& view, Time timeout, Time& next) {
    std::vector<const FleetNode*> idle;
    for (const FleetNode& node : view.nodes.unused()) {
        if (view.kinds[node.kind].removable == 0) continue;
        if (node.idleSince + timeout <= view.now)
            idle.push_back(&node);
        else
            next = std::min(next, node.idleSince + timeout);
    }
    stableSort(idle, {}, [](const FleetNode* node) { return std::pair(node->idleSince, ~node->id.value); });
    std::vector<NodeId> out(idle.size());
    std::ranges::transform(idle, out.begin(), &FleetNode::id);
    return out;
}

std::uint32_t nodesFilled(const FleetView& view, bool withRunning, double share) {
    double nodes = 0;
    for (const PodGroup* group : withRunning ? view.groups : view.unbegun) {
        std::uint32_t perNode = 0;  // pods per node of the first managed kind that fits them
        for (std::size_t k = 0; k < view.kinds.size() && perNode == 0; ++k)
            if (view.kinds[k].managed) perNode = group->perNode[k];
        if (perNode > 0) nodes += static_cast<double>(group->waiting + (withRunning ? group->running : 0)) * share / perNode;
    }
    return wholeNodes(nodes);
}

bool isBarred(const FleetView& view, std::size_t kind) {
    return view.kinds[kind].isRestricted &&
           ranges::none_of(view.groups, [kind](const PodGroup* group) { return group->perNode[kind] > 0; });
}

std::uint32_t wholeNodes(double nodes) { return static_cast<std::uint32_t>(std::clamp(std::ceil(nodes), 0.0, 1e9)); }

}  // namespace loom
