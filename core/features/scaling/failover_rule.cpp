#include "core/features/scaling/failover_rule.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

namespace {

// Counts the present nodes first, and then the kinds in the order in which they are added.
std::uint32_t standbyNodesFor(const FleetView& view, double cores) {
    std::uint32_t nodes = 0;
    for (const FleetNode& node : view.nodes.all()) {
        if (cores <= 0) break;
        cores -= view.kinds[node.kind].room.cores;
        ++nodes;
    }
    for (std::size_t k = 0; k < view.kinds.size(); ++k) {
        if (isBarred(view, k)) continue;
        const FleetKind& kind = view.kinds[k];
        const std::uint32_t more = std::min(kind.addable, wholeNodes(cores / kind.room.cores));
        nodes += more;
        cores -= more * kind.room.cores;
    }
    return nodes + (cores > 0 ? 1 : 0);  // one too many makes the step say that no more are available
}

// Nodes that the waiting tasks may not use make room for others.
ScaleOrder replaceLostCores(const FleetView& view, double cores) {
    ScaleOrder release;
    release.reason = {ScaleCause::failover, cores};
    for (const FleetNode& node : view.nodes.all())
        if (view.waitingTasks > 0 && isBarred(view, node.kind) && view.kinds[node.kind].removable > 0 &&
            view.size() - release.remove.size() > view.least)
            release.remove.push_back(node.id);
    return release.remove.empty() ? orderTo(view, standbyNodesFor(view, cores), release.reason) : release;
}

bool needsStandby(const FleetView& view, const PodGroup& group) {
    for (std::size_t k = 0; k < view.kinds.size(); ++k)
        if (!view.kinds[k].managed && group.perNode[k] > 0) return false;
    return true;
}

}  // namespace

ScaleOrder FailoverRule::decide(const FleetView& view) {
    double lost = 0;
    for (std::size_t k = 0; k < view.kinds.size(); ++k)
        if (const FleetKind& kind = view.kinds[k]; !kind.managed) lost += (kind.count - view.fixed.countOf(k)) * kind.room.cores;
    downSince_ = lost > 0 ? std::min(downSince_, view.now) : Time::never();
    const Time due = lost > 0 ? downSince_ + after_ : Time::never();
    if (due <= view.now) return replaceLostCores(view, lost);
    const bool isAskedFor = ranges::any_of(view.groups, [&](const PodGroup* group) { return needsStandby(view, *group); });
    ScaleOrder order = isAskedFor && view.size() == 0 ? orderTo(view, 1, {ScaleCause::wideTask, 1})
                                                      : orderTo(view, isAskedFor ? 1 : 0, {ScaleCause::failback});
    order.lookAgain = due;
    return order;
}

}  // namespace loom
