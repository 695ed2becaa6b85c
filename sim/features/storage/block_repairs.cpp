#include "sim/features/storage/block_repairs.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

// The queues of Hadoop's LowRedundancyBlocks.
constexpr std::uint8_t kAtRisk = 0, kVeryLowRedundancy = 1, kLowRedundancy = 2, kBadlySpread = 3;
// A round skips this many blocks with busy sources for each repair that it may order.
constexpr std::size_t kLooksPerOrder = 8;

}  // namespace

void BlockRepairs::consider(std::uint32_t block, Context& context) {
    BlockRow& known = rows_[block];
    if (!blocks_.isMaintained(block)) return;
    const std::span<const BlockReplica> all = copies_.of(block);
    if (all.size() > (settings_.coded() ? copies_.units(block, [](const BlockReplica&) { return true; }) : settings_.width)) {
        if (nodes_.namesServed())
            blocks_.trimSurplus(block, context);
        else
            park(block);
    }
    const std::uint8_t priority = settings_.work == 0 ? kPriorities : priorityOf(block);
    if (std::exchange(known.queue, priority) == priority || priority == kPriorities) return;
    queues_[priority].push_back(block);
    agenda_.busyBlocks = 0;
}

void BlockRepairs::condemn(std::uint32_t block, NodeId node, Context& context) {
    if (const BlockReplica* copy = copies_.find(block, node); copy != nullptr && copy->rotten && !copy->gone)
        blocks_.removeCopy(block, node, BlockChange::condemned, context);
    consider(block, context);
}

void BlockRepairs::planRound(Context& context) {
    if (std::exchange(roundDue_, false)) {
        roundPlanned_ = false;
        lastRound_ = context.now();
        if (nodes_.namesServed()) orderRepairs(context);
        if (nodes_.namesServed() && std::exchange(agenda_.needsBalancing, false)) balancer_.balance(context);
    }
    std::size_t queued = 0;
    for (const std::deque<std::uint32_t>& queue : queues_) queued += queue.size();
    if (roundPlanned_ || !nodes_.namesServed() ||
        (queued <= agenda_.busyBlocks && !agenda_.retriesParked && !agenda_.needsBalancing))
        return;
    const std::int64_t interval = settings_.interval.nanoseconds(), past = context.now().nanoseconds() % interval;
    roundPlanned_ = true;
    agenda_.setAlarm({FileSystemAlarm::For::round},
                     Time::fromNanoseconds(past == 0 && lastRound_ != context.now() ? 0 : interval - past), context);
}

void BlockRepairs::flowEnded(const BlockTransfer& flow, ActivityId id, Reason broken, Context& context) {
    ReplicaOrder& order = transfers_.order(flow.owner);
    std::erase(order.flows, id);
    agenda_.busyBlocks = 0;
    if (broken != Reason::none) return transfers_.failOrder(flow.owner, context);
    if (flow.rotten && settings_.checksums) {
        transfers_.closeOrder(flow.owner, context);
        return condemn(flow.block, flow.from, context);
    }
    order.rotten = order.rotten || flow.rotten;
    if (!order.flows.empty()) return;
    if (flow.disk != DiskAccess::streamRead) return completeOrder(flow.owner, context);
    const Time decoding = Time::fromSeconds(layout_.blockBytes(flow.block) / settings_.decode);
    order.due = context.now() + decoding;
    agenda_.setAlarm({FileSystemAlarm::For::order, flow.owner}, decoding, context);
}

void BlockRepairs::orderDue(std::uint32_t order, Context& context) {
    ReplicaOrder& due = transfers_.order(order);
    if (due.due > context.now()) return;
    if (due.failed) return consider(transfers_.closeOrder(order, context).block, context);
    due.due = Time::never();
    due.flows.emplace_back(
        transfers_.addFlow({FlowCause::repair, order, due.block, due.target, due.target, due.unit, DiskAccess::streamWrite}));
    transfers_.beginFlow(due.flows.back(), Time::zero(), context);
}

// Returns kPriorities if the block needs no further repair, or cannot be repaired.
std::uint8_t BlockRepairs::priorityOf(std::uint32_t block) const {
    const std::uint32_t counted = copies_.units(block, [this](const BlockReplica& copy) { return nodes_.isCounted(copy); });
    const auto [first, last] = transfers_.ordersByBlock().equal_range(block);
    const auto ordered = std::count_if(first, last, [this](const auto& entry) { return !transfers_.order(entry.second).moves; });
    if (counted < settings_.needed) return kPriorities;
    if (counted + ordered < settings_.width) {
        if (counted == settings_.needed) return kAtRisk;
        const bool veryLow = settings_.coded() ? (counted - settings_.needed) * 3 < settings_.width - settings_.needed + 1
                                               : counted * 3 < settings_.width;
        return veryLow ? kVeryLowRedundancy : kLowRedundancy;
    }
    if (first != last || !layout_.spansRacks()) return kPriorities;
    NodeId one;
    for (const BlockReplica& copy : copies_.of(block)) {
        if (!nodes_.isCounted(copy)) continue;
        if (one.valid() && layout_.distance(one, copy.node) == 2) return kPriorities;
        one = copy.node;
    }
    return kBadlySpread;
}

void BlockRepairs::park(std::uint32_t block) {
    if (!std::exchange(rows_[block].parked, true)) agenda_.parked.push_back(block);
}

void BlockRepairs::orderRepairs(Context& context) {
    if (std::exchange(agenda_.retriesParked, false)) {
        for (const std::uint32_t block : std::exchange(agenda_.parked, {})) {
            rows_[block].parked = false;
            consider(block, context);
        }
    }
    std::size_t quota = std::size_t{settings_.work} * nodes_.liveCount();
    const std::size_t looks = kLooksPerOrder * std::max<std::size_t>(1, quota);
    for (std::uint8_t priority = 0; priority < kPriorities; ++priority) {
        std::deque<std::uint32_t>& queue = queues_[priority];
        if (nodes_.liveCount() == 0) agenda_.busyBlocks += queue.size();
        for (std::size_t left = queue.size(), busy = 0; left > 0 && quota > 0 && busy < looks; --left) {
            const std::uint32_t block = queue.front();
            queue.pop_front();
            if (rows_[block].queue != priority) continue;
            rows_[block].queue = kPriorities;
            consider(block, context);
            if (rows_[block].queue != priority) continue;
            const Ordered ordered = orderRepair(block, priority);
            if (ordered == Ordered::busy) {
                ++busy;
                ++agenda_.busyBlocks;
                continue;
            }
            assert(queue.back() == block);
            queue.pop_back();
            rows_[block].queue = kPriorities;
            if (ordered == Ordered::impossible) {
                park(block);
            } else {
                --quota;
                agenda_.busyBlocks = 0;
                consider(block, context);
            }
        }
    }
}

// The replicas to read for a repair, the least busy first. Too few if the block cannot be repaired now.
std::vector<BlockReplica> BlockRepairs::repairSources(std::uint32_t block) const {
    std::vector<BlockReplica> sources;
    for (const BlockReplica& copy : copies_.of(block))
        if (!copy.gone && nodes_.isLive(copy.node) &&
            (!settings_.coded() || ranges::count(sources, copy.unit, &BlockReplica::unit) == 0))
            sources.push_back(copy);
    std::ranges::stable_sort(sources, {}, [this](const BlockReplica& copy) { return transfers_.repairsFrom(copy.node); });
    if (sources.size() > settings_.needed) sources.resize(settings_.needed);
    return sources;
}

// A node has as many repairs waiting as it may send at once.
BlockRepairs::Ordered BlockRepairs::orderRepair(std::uint32_t block, std::uint8_t priority) {
    std::vector<BlockReplica> sources = repairSources(block);
    if (sources.size() < settings_.needed) return Ordered::impossible;
    if (transfers_.repairsFrom(sources.back().node) >=
        std::size_t{2} * (priority == kAtRisk ? settings_.hardStreams : settings_.streams))
        return Ordered::busy;
    const NodeId first = sources.front().node;
    std::uint64_t units = 0;
    places_.assign(1, layout_.placeOf[first.index()]);
    for (const BlockReplica& copy : copies_.of(block)) {
        if (!nodes_.isCounted(copy)) continue;
        units |= std::uint64_t{1} << copy.unit;
        if (copy.node != first) places_.push_back(layout_.placeOf[copy.node.index()]);
    }
    for (auto [at, end] = transfers_.ordersByBlock().equal_range(block); at != end; ++at) {
        units |= std::uint64_t{1} << transfers_.order(at->second).unit;
        places_.push_back(layout_.placeOf[transfers_.order(at->second).target.index()]);
    }
    // A whole block in one rack gets a plain copy of one unit in another; the surplus is deleted then.
    if (priority == kBadlySpread) sources.resize(1);
    const BlockPlacer::Usable usable = [&](std::uint32_t place) {
        const NodeId node = layout_.dataNodes[place];
        return blocks_.takes(node, block) && (priority != kBadlySpread || layout_.distance(node, first) == 2) &&
               ranges::all_of(sources, [&](const BlockReplica& source) { return nodes_.reach().leads(source.node, node); });
    };
    const std::uint32_t place = placer_.replacement(places_, usable, placing_);
    if (place == BlockPlacer::kNoNode) return Ordered::impossible;
    const NodeId target = layout_.dataNodes[place];
    const bool decodes = sources.size() > 1;
    const std::uint8_t unit = decodes ? static_cast<std::uint8_t>(std::countr_one(units)) : sources.front().unit;
    if (decodes && unit >= settings_.width) return Ordered::impossible;
    const std::uint32_t order =
        transfers_.addOrder({block, target, first, unit, false, priority == kAtRisk, false, false, *lastRound_});
    for (const BlockReplica& source : sources) {
        transfers_.enqueue({FlowCause::repair, order, block, source.node, target, source.unit,
                            decodes ? DiskAccess::streamRead : DiskAccess::streamBoth});
    }
    return Ordered::yes;
}

void BlockRepairs::completeOrder(std::uint32_t order, Context& context) {
    const ReplicaOrder done = transfers_.closeOrder(order, context);
    nodes_[done.target].used += layout_.copyBytes(done.block);
    blocks_.addCopy(done.block, done.target, done.unit, done.moves ? BlockChange::moved : BlockChange::repaired, done.source,
                    context);
    if (done.rotten) blocks_.rot(done.block, done.target, context);
    if (done.moves) {
        blocks_.removeCopy(done.block, done.source, BlockChange::surplus, context);
        balancer_.moveEnded(done.source, done.target);
    }
    consider(done.block, context);
}

}  // namespace loom
