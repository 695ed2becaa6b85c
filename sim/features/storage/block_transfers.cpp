#include "sim/features/storage/block_transfers.h"

#include <algorithm>
#include <cassert>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

void BlockTransfers::beginFlow(ActivityId id, Time delay, Context& context) {
    BlockTransfer& flow = flows_[id.value];
    assert(flow.to.valid() && !flow.begun);
    flow.begun = true;
    if (flow.disk != DiskAccess::streamWrite) flow.rotten = copies_.find(flow.block, flow.from)->rotten;
    ++traffic_[flow.from.index()].load;
    ++traffic_[flow.to.index()].load;
    load_ += 2;
    const double rate = flow.cause == FlowCause::repair    ? settings_.rate
                        : flow.cause == FlowCause::balance ? settings_.balanceRate
                                                           : 0;
    context.note(RecordKind::blockFlow, flow.block, flow.from.value, flow.to.value,
                 flowExtra(flow.cause, FlowStep::begins, flow.unit));
    context.request(Transfer{id, DataId::none(), flow.from, flow.to, layout_.copyBytes(flow.block), delay, flow.disk,
                             settings_.checksums, flow.from == flow.to ? 0 : rate});
}

BlockTransfer BlockTransfers::closeFlow(ActivityId id, FlowStep step, Context& context) {
    const BlockTransfer flow = flows_.take(id.value);
    if (!flow.begun) {
        std::erase(traffic_[flow.from.index()].toSend, id);
        return flow;
    }
    --traffic_[flow.from.index()].load;
    --traffic_[flow.to.index()].load;
    assert(load_ >= 2);
    load_ -= 2;
    if (flow.cause == FlowCause::repair && flow.from != flow.to) {
        --traffic_[flow.from.index()].sending;
        senders_.push_back(flow.from);
    }
    context.note(RecordKind::blockFlow, flow.block, flow.from.value, flow.to.value, flowExtra(flow.cause, step, flow.unit));
    return flow;
}

void BlockTransfers::stopFlow(ActivityId id, Context& context) {
    if (closeFlow(id, FlowStep::breaks, context).begun) context.request(Cancel{id});
}

void BlockTransfers::enqueue(const BlockTransfer& flow) {
    ReplicaOrder& order = orders_[flow.owner];
    assert(!order.failed);
    std::deque<ActivityId>& waiting = traffic_[flow.from.index()].toSend;
    waiting.insert(order.urgent ? waiting.begin() : waiting.end(), order.flows.emplace_back(flows_.add(flow)));
    senders_.push_back(flow.from);
}

void BlockTransfers::sendQueued(Context& context) {
    for (const NodeId node : std::exchange(senders_, {})) sendRepairs(node, context);
}

std::uint32_t BlockTransfers::addOrder(ReplicaOrder order) {
    const std::uint32_t block = order.block;
    nodes_[order.target].used += layout_.copyBytes(block);
    if (order.moves) traffic_[order.source.index()].balancing = traffic_[order.target.index()].balancing = true;
    return ordersOf_.emplace(block, orders_.add(std::move(order)))->second;
}

ReplicaOrder BlockTransfers::closeOrder(std::uint32_t order, Context& context) {
    haltOrder(order, context);
    auto entry = ordersOf_.lower_bound(orders_[order].block);
    while (entry->second != order) ++entry;
    ordersOf_.erase(entry);
    return orders_.take(order);
}

void BlockTransfers::failOrder(std::uint32_t order, Context& context) {
    ReplicaOrder& failing = orders_[order];
    if (failing.failed) return;
    haltOrder(order, context);
    failing.due = std::max(context.now(), failing.ordered + settings_.retry);
    agenda_.needsBalancing = settings_.balancer;
    agenda_.setAlarm({FileSystemAlarm::For::order, order}, failing.due - context.now(), context);
}

void BlockTransfers::failOrdersTo(NodeId target, Context& context) {
    for (std::uint32_t order = 0; order < orders_.size(); ++order)
        if (orders_[order].target == target) failOrder(order, context);
}

void BlockTransfers::dropOrders(std::uint32_t block, NodeId node, Context& context) {
    for (auto [at, end] = ordersOf_.equal_range(block); at != end;) {
        const std::uint32_t order = (at++)->second;
        const auto readsThere = [&](ActivityId flow) { return flows_[flow.value].from == node; };
        if (node.valid() && ranges::none_of(orders_[order].flows, readsThere)) continue;
        if (closeOrder(order, context).moves) agenda_.needsBalancing = true;
    }
}

void BlockTransfers::sendRepairs(NodeId node, Context& context) {
    Traffic& sender = traffic_[node.index()];
    while (!sender.toSend.empty()) {
        const ActivityId flow = sender.toSend.front();
        if (sender.sending >= (orders_[flows_[flow.value].owner].urgent ? settings_.hardStreams : settings_.streams)) return;
        sender.toSend.pop_front();
        ++sender.sending;
        beginFlow(flow, Time::zero(), context);
    }
}

// Stops the flows of an order, and frees the space reserved on its target.
void BlockTransfers::haltOrder(std::uint32_t order, Context& context) {
    ReplicaOrder& halted = orders_[order];
    if (std::exchange(halted.failed, true)) return;
    for (const ActivityId flow : std::exchange(halted.flows, {})) stopFlow(flow, context);
    nodes_[halted.target].used -= layout_.copyBytes(halted.block);
    if (halted.moves) traffic_[halted.source.index()].balancing = traffic_[halted.target.index()].balancing = false;
    agenda_.busyBlocks = 0;
}

}  // namespace loom
