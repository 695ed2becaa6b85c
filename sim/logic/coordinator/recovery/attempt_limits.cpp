#include "sim/logic/coordinator/recovery/attempt_limits.h"

#include <algorithm>
#include <cassert>
#include <vector>

#include "core/base/ranges.h"

namespace loom {

AttemptLimits::AttemptLimits(const CoordinatorPart& shared, const Checkpointer& checkpointer, TaskDropper& dropper,
                             RetryHandler& retries, AbandonedWork& abandoned)
    : CoordinatorPart(shared), checkpointer_(checkpointer), dropper_(dropper), retries_(retries), abandoned_(abandoned) {
    assert(setup_.limited);
    if (setup_.platform.edgeDevices() != nullptr) stranded_.emplace(setup_.estimate);
}

void AttemptLimits::enforce(Context& context) {
    dropper_.screenAdded(tries_->learn(tasks_.known(), context), context);
    if (stranded_)
        for (const auto& [task, reason] : stranded_->take(tasks_.known(), context.now())) dropper_.drop(task, reason, context);
    for (const AttemptTimers::Alarm& alarm : tries_->takeDue())
        if (!tasks_.hasFailed() && tries_->applies(alarm)) enforce(alarm, context);
    dropper_.updateReadyTasks();
    releaseHeld(context);
}

void AttemptLimits::enforce(const AttemptTimers::Alarm& alarm, Context& context) {
    const TaskId task = alarm.task;
    switch (alarm.limit) {
        case AttemptTimers::Limit::deadline:
            return dropper_.drop(task, Reason::pastDeadline, context);
        case AttemptTimers::Limit::latestStart:
            if (!tasks_.is(task, TaskStage::running) && isHopeless(task, context.now()))
                dropper_.drop(task, Reason::pastDeadline, context);
            return;
        case AttemptTimers::Limit::timeout:
            if (setup_.options.retry.abandonedRuns) abandoned_.abandon(task, context);
            return failTry(task, Reason::timedOut, context);
        case AttemptTimers::Limit::wait:
            return shed(task, Reason::waitedTooLong, context);
        case AttemptTimers::Limit::queue:
            return shedOverflow(context);
        case AttemptTimers::Limit::breaker:
            return;
    }
}

bool AttemptLimits::isHopeless(TaskId task, Time now) const {
    const NodeId fastest = tries_->fastestNode(task);
    if (!fastest.valid()) return now > tries_->deadline(task);
    return now + checkpointer_.expected(task, fastest, setup_.estimate.computeTime(task, fastest)) > tries_->deadline(task);
}

void AttemptLimits::failTry(TaskId task, Reason reason, Context& context) {
    dropper_.withdraw(task, reason, context);
    retries_.tryFailed(task, reason, context);
    assert(!tries_->isOpen(task));
}

void AttemptLimits::shed(TaskId task, Reason reason, Context& context) {
    if (setup_.options.shedding.retried)
        failTry(task, reason, context);
    else
        dropper_.drop(task, reason, context);
}

// Abandoned tries take room in the queue as well, and are its oldest.
void AttemptLimits::shedOverflow(Context& context) {
    abandoned_.shedExpired(context.now());
    while (!tasks_.hasFailed() && tries_->overflows(abandoned_.waiting())) {
        const TaskId victim = tries_->victim();
        if (victim.valid() && (setup_.options.shedding.drop != ShedOrder::oldest || abandoned_.waiting() == 0))
            shed(victim, Reason::queueFull, context);
        else
            abandoned_.shedOldest();
    }
}

void AttemptLimits::screenReady(Context& context) {
    if (tasks_.newlyReady().empty()) return;
    RetryGate& gate = retries_.gate();
    const auto isOut = [this](TaskId task) { return tasks_[task].stage >= TaskStage::backoff; };
    std::vector<TaskId> arriving(tasks_.newlyReady().begin(), tasks_.newlyReady().end());
    std::sort(arriving.begin(), arriving.end());
    for (const TaskId task : arriving) {
        if (tasks_.hasFailed() || isOut(task)) continue;
        if (isHopeless(task, context.now())) {
            dropper_.drop(task, Reason::pastDeadline, context);
            continue;
        }
        if (tries_->isFirstTry(task)) gate.countFirstTry(context.now());
        if (tries_->isOpen(task) || gate.admits(setup_.gangs.leader(task), context)) continue;
        if (!setup_.options.retry.breaker.value_or(CircuitBreaker()).holds) {
            failTry(task, Reason::breakerOpen, context);
            continue;
        }
        dropper_.withdraw(task, Reason::breakerOpen, context);
        tasks_.noteRetry(task, Reason::breakerOpen, context);
        tasks_.backOff(task);
        held_.push_back(task);
    }
    tasks_.forgetNewlyReady(isOut);
    dropper_.updateReadyTasks();
    if (!held_.empty()) tries_->wakeForBreaker(gate.nextProbe(), context);
}

void AttemptLimits::requestNextProbe(Context& context) const {
    if (!held_.empty() && context.now() >= retries_.gate().nextProbe()) context.request(Timer{kViewTimer, Time::zero()});
}

// Releases all that the breaker holds once it has closed, and the first task with its gang when a probe is due.
void AttemptLimits::releaseHeld(Context& context) {
    while (!held_.empty() && tasks_.is(held_.front(), TaskStage::dropped)) held_.pop_front();
    if (held_.empty()) return;
    const RetryGate& gate = retries_.gate();
    if (!gate.isClosed() && context.now() < gate.nextProbe()) return tries_->wakeForBreaker(gate.nextProbe(), context);
    const TaskId probe = setup_.gangs.leader(held_.front());
    if (!gate.isClosed() && !setup_.gangs.has(probe)) {
        retries_.endBackoff(probe);
        return held_.pop_front();
    }
    ranges::erase_if(held_, [&](TaskId task) {
        const bool goes = gate.isClosed() || setup_.gangs.leader(task) == probe;
        if (goes) retries_.endBackoff(task);
        return goes;
    });
}

}  // namespace loom
