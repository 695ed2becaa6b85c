#include "core/features/scaling/spark_allocation.h"

#include <algorithm>
#include <utility>

namespace loom {

ExecutorTarget::ExecutorTarget(std::uint32_t least, std::uint32_t most, std::uint32_t initial)
    : least_(least), most_(std::max(least, most)), target_(std::max(least, initial)) {}

std::uint32_t ExecutorTarget::add(std::uint32_t needed, std::uint32_t alive) {
    const std::uint32_t before = target_;
    if (target_ < most_) target_ = std::clamp(std::min(std::max(target_, alive) + step_, needed), least_, most_);
    const std::uint32_t added = target_ > before ? target_ - before : 0;
    step_ = added == step_ ? 2 * step_ : 1;
    return added;
}

void ExecutorTarget::lower(std::uint32_t needed) {
    target_ = std::max(needed, least_);
    step_ = 1;
}

// Follows Spark's updateAndSyncNumExecutorsTarget and its listener's backlog events.
void SparkAllocation::updateTarget(const FleetView& view, std::uint32_t needed, std::uint32_t alive) {
    if (!std::exchange(looked_, true)) target_ = ExecutorTarget(settings_.least, settings_.most, view.size());
    initialising_ = initialising_ && view.groups.empty() && view.now < settings_.idle;
    if (std::exchange(backlogSince_, view.waitingSince) != view.waitingSince) {
        target_.queueEmptied();
        addAt_ = view.waitingSince + settings_.backlog;
    }
    if (initialising_) return;
    if (needed < target_.target()) return target_.lower(needed);
    if (view.now < addAt_) return;
    // Rounds that would add nothing are skipped, so this restores their phase.
    const std::int64_t late = (view.now - addAt_).nanoseconds() % settings_.sustained.nanoseconds();
    const bool onBeat = Time::fromNanoseconds(late) < settings_.period;
    if (onBeat) target_.add(needed, alive);
    addAt_ = view.now - Time::fromNanoseconds(late) + settings_.sustained;
}

ScaleOrder SparkAllocation::decide(const FleetView& view) {
    const std::uint32_t needed = nodesFilled(view, true, settings_.ratio);
    const std::uint32_t alive = view.size() - view.nodes.starting().size();
    updateTarget(view, needed, alive);
    const std::uint32_t target = std::max(target_.target(), view.least);
    ScaleOrder order;
    if (std::min(target, view.most) > view.size()) {
        order = orderTo(view, target, {ScaleCause::backlog, static_cast<double>(view.waitingTasks), static_cast<double>(needed)});
        if (target == settings_.most && needed > target) order.reason.limit = ScaleLimit::most;
    } else if (view.size() > std::max(target, alive)) {
        order = orderTo(view, std::max(target, alive), {ScaleCause::withdrawn, static_cast<double>(needed)});
    } else {
        order.reason = {ScaleCause::idle, settings_.idle.seconds() * 1000};
        std::uint32_t left = alive;
        for (const NodeId node : idleFor(view, settings_.idle, order.lookAgain)) {
            if (!target_.mayRemove(left) || left <= view.least) break;
            order.remove.push_back(node);
            --left;
        }
    }
    if (initialising_) order.lookAgain = std::min(order.lookAgain, settings_.idle);
    if (target_.target() < std::min(needed, settings_.most) || target_.nextRequest() > 1)
        order.lookAgain = std::min(order.lookAgain, addAt_);
    return order;
}

}  // namespace loom
