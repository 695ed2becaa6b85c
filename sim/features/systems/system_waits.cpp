#include "sim/features/systems/system_waits.h"

#include <cassert>

#include "core/base/function.h"

namespace loom {

namespace {

DiskAccess diskAccessOf(const FlowOrder& order) {
    if (order.disks == FlowDisks::none) return DiskAccess::byModel;
    if (order.disks == FlowDisks::both) return DiskAccess::streamBoth;
    return order.disks == FlowDisks::read ? DiskAccess::streamRead : DiskAccess::streamWrite;
}

}  // namespace

Ticket SystemWaits::open(SystemWait wait) {
    wait.serial = ++serial_;
    wait.underWay = true;
    return {add(std::move(wait)), serial_};
}

Ticket SystemWaits::beginFlow(const FlowOrder& order, TaskId task, Function<void(Reason)> then, Context& context) {
    const Ticket ticket = open({.kind = order.data.valid() ? SystemWait::Kind::transfer : SystemWait::Kind::flow,
                                .attempt = order.attempt,
                                .flowThen = std::move(then),
                                .from = order.from,
                                .to = order.to,
                                .bytes = order.bytes});
    if (!order.data.valid()) {
        const auto note = [&](const Record& record) { context.request(Note{record}); };
        const auto noteAmount = [&](FlowAmount which, double amount) {
            if (amount > 0) note(amountRecord(RecordKind::amountNoted, static_cast<std::uint32_t>(which), amount));
        };
        noteAmount(FlowAmount::maxRate, order.maxRate);
        noteAmount(FlowAmount::delay, order.delay.seconds());
        if (order.receiver.valid())
            note(amountRecord(RecordKind::amountNoted, static_cast<std::uint32_t>(FlowAmount::receiver), order.receiver.value));
        note(amountRecord(RecordKind::flowSize, task.value, order.bytes, order.streams));
        context.note(RecordKind::flowBegin, ticket.slot, order.from.value, order.to.value, flowExtra(order.purpose, order.disks));
    }
    const bool inMemory = order.from == order.to && order.disks == FlowDisks::none && !order.data.valid();
    const Time delay = inMemory && !ofRanks_ ? Time::zero() : order.delay;  // only ranks pay for a copy in memory
    context.request(Transfer{ActivityId(ticket.slot), order.data, order.from, order.to, inMemory ? 0 : order.bytes, delay,
                             diskAccessOf(order), false, order.maxRate, static_cast<double>(order.streams)});
    return ticket;
}

Ticket SystemWaits::setTimer(Timer timer, AttemptId attempt, Function<void()> then, Context& context) {
    const Ticket ticket = open({.kind = SystemWait::Kind::timer, .attempt = attempt, .then = std::move(then)});
    timer.id = ticket.slot;
    context.request(timer);
    return ticket;
}

void SystemWaits::cancel(Ticket ticket, Context& context) {
    if (!names(ticket) || (*this)[ticket.slot].kind == SystemWait::Kind::attempt) return;
    if ((*this)[ticket.slot].kind ==
        SystemWait::Kind::timer) {  // the world cannot cancel a timer, so its slot is in use until it fires
        (*this)[ticket.slot].then = {};
        return;
    }
    const SystemWait wait = take(ticket.slot);
    if (!wait.underWay) return;
    context.request(Cancel{ActivityId(ticket.slot)});
    if (wait.kind == SystemWait::Kind::flow)
        context.note(RecordKind::flowEnd, ticket.slot, wait.from.value, wait.to.value,
                     static_cast<std::uint16_t>(Reason::notNeeded));
}

void SystemWaits::end(std::uint32_t slot, Reason reason, Context& context) {
    SystemWait& wait = (*this)[slot];
    assert(wait.underWay && wait.kind != SystemWait::Kind::none);
    wait.underWay = false;
    wait.reason = reason;
    if (wait.kind != SystemWait::Kind::flow) return;
    context.note(RecordKind::flowEnd, slot, wait.from.value, wait.to.value, static_cast<std::uint16_t>(reason));
    if (ofRanks_ && (reason == Reason::linkIsDown || reason == Reason::partitioned || reason == Reason::cannotRun))
        cutFlows_.push_back({wait.from, wait.to, reason});
    if (reason != Reason::none || wait.from == wait.to) return;
    ++flows_;
    flowBytes_ += wait.bytes;
}

void SystemWaits::addFlowsTo(RunTotals& totals) const {
    totals.transfers += flows_;
    totals.bytesMoved += flowBytes_;
}

}  // namespace loom
