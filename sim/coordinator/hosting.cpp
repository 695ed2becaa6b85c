// A scheduler that lives on a node, or takes time: its messages arrive, and it goes down with its node.
#include <variant>

#include "sim/coordinator/coordinator.h"

namespace loom {

void Coordinator::readLetters(Context& context) {
    if (share_ != nullptr && link_->takeChanged()) share_->ask(holdings_.owner());  // lanes may be kept for what was under way
    for (const SchedulerLink::Letter& letter : link_->takeArrived()) {
        if (const Order* order = std::get_if<Order>(&letter)) {
            if (order->number == orders_[order->task.index()]) hearOrder(order->task, context);
        } else {
            view_->hear(std::get<NodeReport>(letter));
            changed_ = true;
        }
    }
}

void Coordinator::hostHears(const NodeChanged& change, Context& context) {
    if (finished()) return;
    if (change.up || change.node != link_->host() || !link_->isUp()) return link_->reconnect(change.node, context);
    link_->goDown(context);
    takeoverAt_ = context.now() + options_.host.takeover;
    if (takeoverAt_.isNever()) return startAgain(context);
    context.request(Timer{kTakeoverTimer, options_.host.takeover});
}

// Without a successor the scheduler comes back with its node. A successor takes the lowest node that is up once its time has
// come.
void Coordinator::reviveScheduler(Context& context) {
    NodeId host = link_->host();
    if (!takeoverAt_.isNever()) {
        if (context.now() < takeoverAt_) return;
        for (const NodeId node : estimate_.workers())
            if (!isUp(host)) host = node;
    }
    if (!isUp(host)) return;
    link_->comeUp(host, context);
    changed_ = disturbed_ = since_.repaired = since_.restarted = true;
}

// Nobody knows any more what has been done, or where data and saved states are.
void Coordinator::startAgain(Context& context) {
    for (std::size_t t = 0; t < knownTasks_; ++t) {
        const TaskId task(t);
        const Stage stage = row(task).stage;
        if (stage == Stage::running || stage == Stage::committed) undone(task);
        if (stage == Stage::running || stage == Stage::committed || stage == Stage::placed)
            takeBack(task, Reason::schedulerLost, context);
        else
            since_.tasks.push_back(task);
        checkpointer_.forget(task);
    }
    for (std::size_t a = 0; a < activities_.size(); ++a) {
        const ActivityRow transfer = activities_[ActivityId(a)];
        if (!transfer.data.valid()) continue;
        data_.dropTransfer(transfer.data, transfer.to);
        activities_.stop(ActivityId(a), Reason::schedulerLost, context);
    }
    for (std::size_t n = 0; n < platform_.nodeCount(); ++n) forgetData(NodeId(n), context);
}

}  // namespace loom
