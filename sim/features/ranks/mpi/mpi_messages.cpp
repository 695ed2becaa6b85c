#include "sim/features/ranks/mpi/mpi_messages.h"

#include <algorithm>
#include <cmath>
#include <vector>

#include "core/features/ranks/mpi/mpi_messages.h"

namespace loom {

namespace {

MpiRule mpiRuleOfSend(SendMode mode, bool isRendezvous) {
    if (mode == SendMode::standard) return isRendezvous ? MpiRule::rendezvous : MpiRule::eager;
    return isRendezvous ? MpiRule::synchronous : MpiRule::buffered;
}

// The time of a message without bytes. Where there is no route, the flow says so.
Time mpiSignalTime(const MpiPlan& plan, NodeId from, NodeId to) {
    const MessageCost cost =
        from == to ? plan.settings.copy : plan.settings.sized(messageCost(*plan.platform, from, to, plan.network), 0);
    return std::isfinite(cost.alpha) ? Time::fromSeconds(cost.alpha) : Time::zero();
}

}  // namespace

void addMpiMessageCosts(const MpiPlan& plan, FlowOrder& order, std::uint32_t messages) {
    const MpiSettings& settings = plan.settings;
    const double inTurn = std::max(1.0, static_cast<double>(messages) / order.streams);
    if (order.from == order.to) order.delay += Time::fromSeconds(inTurn * settings.copy.alpha + order.bytes * settings.copy.beta);
    if (order.from == order.to || !settings.hasSizeFactors) return;
    const MessageCost route = messageCost(*plan.platform, order.from, order.to, plan.network);
    if (!std::isfinite(route.alpha + route.beta)) return;
    const MessageCost sized = settings.sized(route, order.bytes / std::max(messages, 1U));
    order.delay += Time::fromSeconds(inTurn * (sized.alpha - route.alpha));
    if (sized.beta > 0) order.maxRate = order.maxRate > 0 ? std::min(order.maxRate, 1 / sized.beta) : 1 / sized.beta;
}

std::uint32_t MpiMessages::open(std::uint32_t rank, const RankOperation& operation, RequestStage stage) {
    const std::uint64_t step = state_.ranks[rank].steps;
    ++state_.borders.after(step).unmatched;
    return state_.requests.open(rank, operation, stage, {step, runtime_.now(), stage == RequestStage::unposted});
}

void MpiMessages::send(std::uint32_t rank, const RankOperation& operation) {
    const bool onOneNode = gang_.node(rank) == gang_.node(operation.peer);
    const bool isRendezvous = plan_.settings.isRendezvous(operation, onOneNode);
    runtime_.because(mpiRuleOfSend(operation.mode, isRendezvous), TaskId(rank), gang_.node(rank),
                     {operation.amount, plan_.settings.eagerLimitOf(onOneNode)}, operation.peer);
    const std::uint32_t request = open(rank, operation, isRendezvous ? RequestStage::unposted : RequestStage::done);
    if (!isRendezvous) move(request, Time::zero());
    if (const auto receive = state_.requests.match(request)) pair(request, *receive);
}

void MpiMessages::receive(std::uint32_t rank, const RankOperation& operation) {
    const std::uint32_t request = open(rank, operation, RequestStage::unsent);
    if (const auto send = state_.requests.match(request)) pair(*send, request);
}

void MpiMessages::pair(std::uint32_t send, std::uint32_t receive) {
    auto& message = state_.requests[send];
    const Time now = runtime_.now();
    const std::uint32_t receiver = message.operation->peer;
    if (message.step == state_.requests[receive].step) state_.borders.after(message.step).unmatched -= 2;
    message.receive = receive;
    state_.advance(receive, RequestStage::arriving, {message.rank, message.operation->amount, now});
    if (message.hasArrived) return deliver(send, receive);
    if (!message.isRendezvous) return;
    state_.advance(send, RequestStage::leaving, {receiver, message.operation->amount, now});
    // The request to send has been on its way since the send; the answer leaves when it has met the receive.
    const Time there = mpiSignalTime(plan_, gang_.node(message.rank), gang_.node(receiver));
    const Time back = mpiSignalTime(plan_, gang_.node(receiver), gang_.node(message.rank));
    move(send, std::max(message.at + there - now, Time::zero()) + back);
}

void MpiMessages::move(std::uint32_t send, Time delay) {
    const std::uint32_t sender = state_.requests[send].rank;
    const RankOperation& operation = *state_.requests[send].operation;
    FlowOrder order{.purpose = FlowPurpose::messages,
                    .from = gang_.node(sender),
                    .to = gang_.node(operation.peer),
                    .bytes = operation.amount,
                    .attempt = gang_.attempt(sender),
                    .delay = delay,
                    .receiver = TaskId(operation.peer)};
    addMpiMessageCosts(plan_, order, 1);
    ++underWay_;
    runtime_.move(order, [this, send](Reason reason) {
        if (reason == Reason::none) arrive(send);
    });
}

void MpiMessages::arrive(std::uint32_t send) {
    --underWay_;
    auto& message = state_.requests[send];
    message.hasArrived = true;
    message.at = runtime_.now();
    if (message.isRendezvous) state_.advance(send, RequestStage::done);
    if (message.receive) deliver(send, *message.receive);
}

void MpiMessages::deliver(std::uint32_t send, std::uint32_t receive) {
    state_.requests[receive].at = state_.requests[send].at;
    state_.advance(receive, RequestStage::done);
    state_.requests.delivered(send);
}

Time MpiMessages::overheadLeft(std::uint32_t rank) const {
    if (plan_.settings.overhead == 0) return Time::zero();
    std::vector<Time> arrivals;
    for (const std::uint32_t request : state_.requests.awaitedBy(rank))
        if (state_.requests[request].operation->kind == RankOperation::Kind::receive)
            arrivals.push_back(state_.requests[request].at);
    std::sort(arrivals.begin(), arrivals.end());
    Time free = state_.ranks[rank].since;
    for (const Time arrival : arrivals) free = std::max(free, arrival) + Time::fromSeconds(plan_.settings.overhead);
    return std::max(free - runtime_.now(), Time::zero());
}

}  // namespace loom
