#include "sim/logic/coordinator/slot_finder.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/schedule/part_capacity.h"

namespace loom {

template <class CapacityOf>
bool SlotFinder::spread(TaskId task, NodeId first, CapacityOf room) {
    const auto roomOn = [&](NodeId node) {
        const std::uint32_t parts = bookings_->isUp(node) && bookings_->laneCount(node) > 0 ? room(node) : 0;
        return parts > 0 && (node == first || estimate_->canRun(task, node)) ? estimate_->graph().terms(task).partsTaken(parts)
                                                                             : 0;
    };
    return spreadParts(estimate_->graph().terms(task).parts, first, estimate_->platform().nodeCount(), roomOn, spread_);
}

Slots SlotFinder::freeOfMany(TaskId task, NodeId first, Slots avoided) {
    const auto room = [&](NodeId node) {
        if (bookings_->freeLanes(node) == 0 || isOn(avoided, node)) return 0U;
        return std::min(bookings_->freeLanes(node) / holdings_->lanesOfPart(task, node), holdings_->room(task, node));
    };
    return spread(task, first, room) ? free(task, spread_) : Slots();
}

[[gnu::flatten]] Slots SlotFinder::free(TaskId task, std::span<const NodeParts> nodes) {
    taskSlots_.clear();
    const auto lanesOfPart = holdings_->lanesOfParts(task);
    for (const NodeParts& each : nodes) bookings_->findLowest(each.node, each.parts * lanesOfPart(each.node), taskSlots_);
    return taskSlots_;
}

Slots SlotFinder::named(TaskId task, std::span<const NodeParts> nodes) {
    const auto lanesOfPart = holdings_->lanesOfParts(task);
    const auto hasRoom = [&](const NodeParts& each) {
        return bookings_->isUp(each.node) && bookings_->freeLanes(each.node) >= each.parts * lanesOfPart(each.node) &&
               (!holdings_->anyLimited() || holdings_->room(task, each.node) >= each.parts);
    };
    return ranges::all_of(nodes, hasRoom) ? free(task, nodes) : Slots();
}

Slots SlotFinder::freeLike(TaskId task, Slots wanted) {
    if (ranges::all_of(wanted, [this](const LaneRun& run) { return bookings_->isFree(run); })) return wanted;
    spread_.clear();
    bool enough = true;
    holdings_->forEachNode(task, wanted, [&](NodeId node, std::uint32_t parts) {
        enough = enough && bookings_->freeLanes(node) >= parts * holdings_->lanesOfPart(task, node);
        spread_.push_back({node, parts});
    });
    return enough ? free(task, spread_) : Slots();
}

Slots SlotFinder::shortest(TaskId task, NodeId first, std::size_t limit) {
    if (holdings_->isLight()) {
        const Slots taskSlots = planned(task, first);
        return lanes_->length(first, taskSlots[0].lane) < limit && holdings_->fits(task, taskSlots) ? taskSlots : Slots();
    }
    const auto room = [&](NodeId node) {
        return std::min(lanes_->countShorter(node, limit) / holdings_->lanesOfPart(task, node), holdings_->room(task, node));
    };
    return spread(task, first, room) ? shortestOfSpread(task) : Slots();
}

Slots SlotFinder::planned(TaskId task, NodeId first) {
    if (holdings_->isLight()) {
        single_ = LaneRun{first, lanes_->shortest(first)};
        return {&single_, 1};
    }
    return spread(task, first, [&](NodeId node) { return partsOnIdle(*estimate_, task, node); }) ? shortestOfSpread(task)
                                                                                                 : Slots();
}

Slots SlotFinder::shortestOfSpread(TaskId task) {
    taskSlots_.clear();
    for (const NodeParts& each : spread_)
        lanes_->findShortest(each.node, each.parts * holdings_->lanesOfPart(task, each.node), taskSlots_);
    return taskSlots_;
}

}  // namespace loom
