#include "core/features/scaling/queue_rule.h"

#include <algorithm>

namespace loom {

namespace {

// The share of the waiting tasks beyond the first `above`. All count if one fits on no node of the primary.
double shareToBurst(const FleetView& view, std::uint32_t above) {
    for (const PodGroup* group : view.unbegun) {
        bool fits = false;
        for (std::size_t k = 0; k < view.kinds.size() && !fits; ++k) fits = view.fixed.countOf(k) > 0 && group->perNode[k] > 0;
        if (group->waiting > 0 && !fits) return 1;
    }
    constexpr double kJustBelowOne = 1 - 1e-12;  // so that a rounding error orders no further node
    if (view.waitingTasks <= above) return 0;
    return static_cast<double>(view.waitingTasks - above) / static_cast<double>(view.waitingTasks) * kJustBelowOne;
}

}  // namespace

ScaleOrder QueueLengthRule::decide(const FleetView& view) {
    const std::uint32_t busy = view.nodes.busyCount();
    const double share = above_ ? shareToBurst(view, *above_) : 1;
    const std::uint32_t forQueue =
        length_ > 0 ? wholeNodes(static_cast<double>(view.waitingTasks) * share / length_) : nodesFilled(view, false, share);
    const std::uint32_t wanted = std::max(busy + forQueue + spare_, view.least);
    if (wanted >= view.size())
        return orderTo(view, wanted, {ScaleCause::queue, static_cast<double>(view.waitingTasks), static_cast<double>(busy)});
    ScaleOrder order;
    order.reason = {ScaleCause::idle, idle_.seconds() * 1000};
    order.remove = idleFor(view, idle_, order.lookAgain);
    order.remove.resize(std::min<std::size_t>(order.remove.size(), view.size() - wanted));
    return order;
}

}  // namespace loom
