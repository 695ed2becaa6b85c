#include "core/features/scaling/cluster_autoscaler.h"

#include <algorithm>
#include <cmath>
#include <span>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

// The larger of the shares of cores and memory that are asked for; on a node with devices, only the devices' share. After
// simulator/utilization/info.go.
double requestedShare(const PodCapacity& free, const PodCapacity& room) {
    if (room.devices > 0) return 1 - free.devices / room.devices;
    return std::max(1 - free.cores / room.cores, std::isinf(room.memory) ? 0 : 1 - free.memory / room.memory);
}

// If all pods of the node fit on bins other than its own, puts them there. After findPlaceFor of simulator/cluster.go.
bool movePodsAway(const FleetNode& node, const PodBin& own, std::span<PodBin* const> destinations) {
    std::vector<std::pair<PodBin*, PodBin>> changed;  // each changed bin with its earlier state
    for (const RunningPod& pod : node.pods) {
        const auto takesPod = [&](PodBin* bin) {
            const PodBin before = *bin;
            if (bin == &own || bin->slots == 0 || bin->take(*pod.group, 1) == 0) return false;
            changed.emplace_back(bin, before);
            return true;
        };
        if (ranges::any_of(destinations, takesPod)) continue;
        for (; !changed.empty(); changed.pop_back()) *changed.back().first = changed.back().second;
        return false;
    }
    return true;
}

}  // namespace

void ClusterAutoscaler::makeBins(const FleetView& view) {
    bins_.resize(view.nodes.withRoom().size() + view.fixed.withRoom().size());
    auto bin = bins_.begin();
    for (const FleetNodes* nodes : {&view.nodes, &view.fixed})
        for (const FleetNode& node : nodes->withRoom()) {
            const auto pods = static_cast<std::uint32_t>(std::min<std::size_t>(node.pods.size(), settings_.podsPerNode));
            *bin++ = {node.kind, node.free, settings_.podsPerNode - pods, node.starting || node.isIdle()};
        }
    // Pods try the unmanaged nodes kind by kind. Fingerprints depend on this order.
    std::span<PodBin> unmanaged = std::span(bins_).last(view.fixed.withRoom().size());
    if (!std::ranges::is_sorted(unmanaged, {}, &PodBin::kind)) stableSort(unmanaged, {}, &PodBin::kind);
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

// After core/scaledown/eligibility/eligibility.go. The bins hold the waiting pods that fit: a node that would get one is needed.
// Nodes that are yet to start are no place for the pods of others (podDestinations of core/static_autoscaler.go).
void ClusterAutoscaler::findCandidates(const FleetView& view) {
    unneededBefore_.swap(unneeded_);
    unneeded_.resize(view.nodes.withRoom().size());
    auto known = unneededBefore_.begin();
    std::size_t next = 0, count = 0;
    for (const FleetNode& node : view.nodes.withRoom()) {
        const std::size_t place = next++;
        if (node.starting) bins_[place].slots = 0;
        if (node.starting || node.pinned || bins_[place].free.cores != node.free.cores) continue;
        if (view.kinds[node.kind].removable == 0 || !(settings_.evicts || node.isIdle())) continue;
        if (100 * requestedShare(node.free, view.kinds[node.kind].room) >= settings_.threshold) continue;
        while (known != unneededBefore_.end() && known->id < node.id) ++known;
        const bool wasUnneeded = known != unneededBefore_.end() && known->id == node.id;
        unneeded_[count++] = {node.id, place, !node.isIdle(), wasUnneeded ? known->since : view.now};
    }
    unneeded_.resize(count);
}

// After categorizeNodes of core/scaledown/planner/planner.go, in the order of processors/scaledowncandidates: empty nodes, so
// that they do not pass for a place that the pods of others could go to; then those that were unneeded before, so that their time
// counts on.
void ClusterAutoscaler::findUnneeded(const FleetView& view) {
    findCandidates(view);
    std::vector<Candidate*> withPods;
    for (Candidate& candidate : unneeded_) {
        if (candidate.hasPods)
            withPods.push_back(&candidate);
        else
            bins_[candidate.place].slots = 0;
    }
    if (withPods.empty()) return;
    stableSort(withPods, {}, &Candidate::since);
    std::vector<PodBin*> destinations;
    destinations.reserve(bins_.size());
    for (PodBin& bin : bins_)
        if (bin.slots > 0 && bin.free.cores > 0) destinations.push_back(&bin);
    for (Candidate* candidate : withPods) {
        const FleetNode& node = view.nodes[candidate->id];
        PodBin& bin = bins_[candidate->place];
        if (bin.free.cores == node.free.cores && movePodsAway(node, bin, destinations))
            bin.slots = 0;
        else
            candidate->since = Time::never();
    }
    ranges::erase_if(unneeded_, [](const Candidate& each) { return each.since.isNever(); });
}

// Removes empty nodes and, if the budget allows, one node with pods. After RemovableAt of core/scaledown/unneeded/nodes.go and
// CropNodes of core/scaledown/budgets/budgets.go, with the default of --max-drain-parallelism.
ScaleOrder ClusterAutoscaler::scaleDown(const FleetView& view) const {
    ScaleOrder order;
    order.reason = {ScaleCause::unneeded, settings_.threshold, settings_.unneeded.seconds() * 1000};
    if (view.size() <= view.least) return order;
    const std::uint32_t budget = std::min(settings_.emptyAtOnce, view.size() - view.least);
    NodeId withPods;
    for (auto node = unneeded_.rbegin(); node != unneeded_.rend(); ++node) {
        const Time due = std::max(node->since + settings_.unneeded, quietFrom_);
        if (due > view.now)
            order.lookAgain = std::min(order.lookAgain, due);
        else if (node->hasPods)
            withPods = withPods.valid() ? withPods : node->id;
        else if (order.remove.size() < budget)
            order.remove.push_back(node->id);
    }
    order.evict = order.remove.size() < budget && withPods.valid();
    if (order.evict) order.remove.push_back(withPods);
    return order;
}

ScaleOrder ClusterAutoscaler::decide(const FleetView& view) {
    std::vector<PendingPods> pending;
    pending.reserve(view.unbegun.size());
    for (const PodGroup* group : view.unbegun)
        if (group->waiting > 0) pending.push_back({group, group->waiting});
    makeBins(view);
    packOnto(bins_, pending);
    ScaleOrder order = scaleUp(view, pending);
    if (order.add > 0) return order;
    findUnneeded(view);
    return scaleDown(view);
}

}  // namespace loom
