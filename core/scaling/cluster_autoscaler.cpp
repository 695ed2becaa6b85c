#include "core/scaling/cluster_autoscaler.h"

#include <algorithm>
#include <cmath>
#include <utility>

namespace loom {

namespace {

// The larger of the shares of cores and memory that are asked for; of a node with devices their share alone.
double requestedShare(const PodRoom& free, const PodRoom& room) {
    if (room.devices > 0) return 1 - free.devices / room.devices;
    return std::max(1 - free.cores / room.cores, std::isinf(room.memory) ? 0 : 1 - free.memory / room.memory);
}

// If all pods of the node fit on the other bins, puts them there.
bool movePodsAway(const FleetNode& node, std::size_t place, std::vector<PodBin>& bins) {
    std::vector<PodBin> tried = bins;
    tried[place].slots = 0;
    std::vector<PendingPods> pods;
    for (const RunningPod& pod : node.pods) pods.push_back({pod.group, 1});
    packOnto(tried, pods);
    if (pods.empty()) bins = std::move(tried);
    return pods.empty();
}

}  // namespace

std::vector<PodBin> ClusterAutoscaler::binsOf(const FleetView& view) const {
    std::vector<PodBin> bins;
    bins.reserve(view.nodes.size() + view.fixed.size());
    for (const std::vector<FleetNode>* nodes : {&view.nodes, &view.fixed})
        for (const FleetNode& node : *nodes) {
            const auto pods = static_cast<std::uint32_t>(std::min<std::size_t>(node.pods.size(), settings_.podsPerNode));
            bins.push_back({node.kind, node.free, settings_.podsPerNode - pods, node.starting || node.isIdle()});
        }
    return bins;
}

ScaleOrder ClusterAutoscaler::scaleUp(const FleetView& view, const std::vector<PendingPods>& pending) {
    std::vector<NodeEstimate> options;
    for (std::uint32_t k = 0; k < view.kinds.size() && !pending.empty(); ++k) {
        const FleetKind& kind = view.kinds[k];
        if (kind.addable == 0) continue;
        const NodeEstimate option = estimateNodes(pending, {k, kind.room, settings_.podsPerNode}, kind.addable);
        if (option.nodes > 0) options.push_back(option);
    }
    ScaleOrder order;
    if (options.empty()) return order;
    const NodeEstimate& best = expand(settings_.expander, options, view, draws_);
    std::uint64_t pods = 0;
    for (const PendingPods& each : pending) pods += each.count;
    order.add = best.nodes;
    order.kind = best.kind;
    order.reason = {ScaleCause::unschedulable, static_cast<double>(pods)};
    if (best.pods < pods && best.nodes == view.kinds[best.kind].addable) order.reason.limit = ScaleLimit::most;
    quietFrom_ = view.now + settings_.afterAdd;
    return order;
}

// `bins` hold the waiting pods that fit: a node that would get one is needed. Empty nodes are judged first, so that they do not
// pass for a place that the pods of others could go to.
void ClusterAutoscaler::findUnneeded(const FleetView& view, std::vector<PodBin>& bins) {
    std::map<NodeId, Time> unneeded;
    for (const bool empty : {true, false}) {
        for (std::size_t i = 0; i < view.nodes.size(); ++i) {
            const FleetNode& node = view.nodes[i];
            if (node.starting || node.pinned || node.isIdle() != empty || bins[i].free.cores != node.free.cores) continue;
            if (view.kinds[node.kind].removable == 0) continue;
            if (100 * requestedShare(node.free, view.kinds[node.kind].room) >= settings_.threshold) continue;
            if (!empty && !(settings_.evicts && movePodsAway(node, i, bins))) continue;
            bins[i].slots = 0;
            const auto known = unneededSince_.find(node.id);
            unneeded.emplace_hint(unneeded.end(), node.id, known == unneededSince_.end() ? view.now : known->second);
        }
    }
    unneededSince_ = std::move(unneeded);
}

// Several empty nodes at once, or one that has pods.
ScaleOrder ClusterAutoscaler::scaleDown(const FleetView& view) const {
    ScaleOrder order;
    order.reason = {ScaleCause::unneeded, settings_.threshold, settings_.unneeded.seconds() * 1000};
    if (view.size() <= view.least) return order;
    NodeId withPods;
    for (auto node = view.nodes.rbegin(); node != view.nodes.rend(); ++node) {
        const auto since = unneededSince_.find(node->id);
        if (since == unneededSince_.end()) continue;
        const Time due = std::max(since->second + settings_.unneeded, quietFrom_);
        if (due > view.now)
            order.lookAgain = std::min(order.lookAgain, due);
        else if (!node->isIdle())
            withPods = withPods.valid() ? withPods : node->id;
        else if (order.remove.size() < std::min(settings_.emptyAtOnce, view.size() - view.least))
            order.remove.push_back(node->id);
    }
    order.evict = order.remove.empty() && withPods.valid();
    if (order.evict) order.remove.push_back(withPods);
    return order;
}

ScaleOrder ClusterAutoscaler::decide(const FleetView& view) {
    std::vector<PendingPods> pending;
    for (const PodGroup* group : view.groups)
        if (group->waiting > 0) pending.push_back({group, group->waiting});
    std::vector<PodBin> bins = binsOf(view);
    packOnto(bins, pending);
    ScaleOrder order = scaleUp(view, pending);
    if (order.add > 0) return order;
    findUnneeded(view, bins);
    return scaleDown(view);
}

}  // namespace loom
