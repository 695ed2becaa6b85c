#include "sim/features/mapreduce/mapreduce_slots.h"

#include <algorithm>
#include <utility>

#include "core/features/mapreduce/mapreduce_messages.h"

namespace loom {

MapReduceSlots::MapReduceSlots(SystemRuntime& runtime, const MapReducePlan& plan)
    : runtime_(runtime),
      cores_(plan.chain.flow->spec.taskCores),
      period_(Time::fromSeconds(plan.settings.heartbeat).nanoseconds()),
      gap_(std::max<std::int64_t>(1, period_ / static_cast<std::int64_t>(plan.platform->nodeCount()))),
      nodes_(plan.platform->nodeCount()) {
    for (std::size_t n = 0; n < nodes_.size(); ++n) {
        Row& row = nodes_[n];
        row.slots = {plan.slotsOf(NodeId(n), kMapSide), plan.slotsOf(NodeId(n), kReduceSide)};
        row.together = std::min(row.slots[kMapSide] + row.slots[kReduceSide], plan.platform->lanes(NodeId(n)) / cores_);
    }
}

bool MapReduceSlots::refresh(NodeId node) {
    Row& row = nodes_[node.index()];
    for (const MapReduceSide side : {kMapSide, kReduceSide}) {
        const std::uint32_t free = std::min(row.slots[side] - row.used[side], runtime_.nodes().freeCores(node) / cores_);
        const std::uint32_t before = std::exchange(row.free[side], free);
        free_[side] = free_[side] - before + free;
        if (before == 0 && free > 0) freeNodes_[side].insert(node);
        if (before > 0 && free == 0) freeNodes_[side].erase(node);
    }
    const bool open = row.together > 0 && runtime_.nodes().isOpen(node);
    if (std::exchange(row.open, open) == open) return false;
    openNodes_ = open ? openNodes_ + 1 : openNodes_ - 1;
    openSlots_ = open ? openSlots_ + row.together : openSlots_ - row.together;
    return true;
}

void MapReduceSlots::use(NodeId node, MapReduceSide side, int step) {
    nodes_[node.index()].used[side] += static_cast<std::uint32_t>(step);
    runtime_.gauge(side == kMapSide ? MapReduceGauge::runningMaps : MapReduceGauge::runningReduces, running_[side] += step);
}

Time MapReduceSlots::nextHeartbeat(MapReduceSide side, Time from) const {
    if (freeNodes_[side].empty()) return Time::never();
    const std::int64_t phase = from.nanoseconds() % period_;
    const Time round = from - Time::fromNanoseconds(phase);
    const auto next = freeNodes_[side].lower_bound(NodeId(static_cast<std::size_t>((phase + gap_ - 1) / gap_)));
    if (next != freeNodes_[side].end()) return round + Time::fromNanoseconds(next->value * gap_);
    return round + Time::fromNanoseconds(period_ + freeNodes_[side].begin()->value * gap_);
}

NodeId MapReduceSlots::asksAt(Time time) const { return NodeId(static_cast<std::size_t>(time.nanoseconds() % period_ / gap_)); }

}  // namespace loom
