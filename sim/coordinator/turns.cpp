// A graph beside others: its turns, and the lanes that it asks them to leave free.
#include <algorithm>
#include <utility>

#include "sim/coordinator/coordinator.h"

namespace loom {

void Coordinator::takeTurn(Context& context) {
    const OwnerId self = holdings_.owner();
    for (const NodeId node : bookings_.changedFor(self)) {
        useChanged(node);
        if ((lined_ || queues_) && bookings_.freeLanes(node) > 0) offerFreed(LaneRun{node});
    }
    changed_ = true;
    if (!failed_) dispatch(context);
    changed_ = false;
    bookings_.catchUp(self);
    Wants wants;
    const bool placesAtOnce = !lined_ && !queues_ && !view_->isLate();
    wants.more = !failed_ && committed_ < knownTasks_ && !(placesAtOnce && view_->ready().empty() && slow_.empty());
    if (wants.more && hasScheduler()) {
        wants.gathered = lanesToGather();
        if (!lined_ && !queues_ && view_->isLate()) wants.unheard = lanesUnheardOf();
    }
    share_->endTurn(self, std::move(wants));
}

void Coordinator::noteCrowdedOut(TaskId task, std::uint32_t lanes) {
    if (share_ != nullptr && lanes > 1) crowdedOut_.insert(task);
}

// The first task that has all it needs but lanes; none() where there is none.
TaskId Coordinator::firstWithoutRoom() {
    if (!lined_ && !queues_) return view_->ready().empty() ? TaskId::none() : view_->ready().tasks().front();
    if (!starting_.empty()) return waitingOf(*starting_.begin()).front().task;
    while (!crowdedOut_.empty() && !isPrepared(*crowdedOut_.begin())) crowdedOut_.erase(crowdedOut_.begin());
    return crowdedOut_.empty() ? TaskId::none() : *crowdedOut_.begin();
}

// Where that task, or its gang, would fit if the other graphs left. Nothing for a task of one lane, which takes any that comes
// free.
std::vector<NodeLanes> Coordinator::lanesToGather() {
    const TaskId task = holdings_.isLight() ? TaskId::none() : firstWithoutRoom();
    if (!task.valid()) return {};
    const TaskTerms& terms = graph_.terms(task);
    if (!gangs_.has(task) && !terms.wholeNodes && terms.parts == 1 && graph_.cores(task) == 1) return {};
    std::vector<GroupMember> members =
        gangs_.has(task) ? waitingOf(gangs_.of(task)) : std::vector<GroupMember>{{task, row(task).node}};
    std::vector<NodeLanes> lanes;
    if (lined_) {
        for (const GroupMember& member : members)
            for (const LaneRun& run : seats_.of(member.task)) lanes.push_back({run.node, run.lanes});
        return lanes;
    }
    std::vector<NodeView> nodes = idleNodes();
    for (std::size_t n = 0; n < nodes.size(); ++n) {
        nodes[n].freeCores -= bookings_.held(holdings_.owner(), NodeId(n));
        nodes[n].apart = holdings_.viewOf(NodeId(n)).apart;
    }
    if (!packGroup(estimate_, nodes, members)) return {};
    if (queues_ && !gangs_.has(task) && members.front().nodes.front().node != row(task).node) return {};
    for (const GroupMember& member : members)
        for (const NodeParts& each : member.nodes)
            lanes.push_back({each.node, each.parts * holdings_.lanesOfPart(member.task, each.node)});
    return lanes;
}

// Free lanes that the scheduler would use if it knew of them.
std::vector<NodeLanes> Coordinator::lanesUnheardOf() {
    std::vector<NodeLanes> lanes;
    std::size_t wanted = view_->ready().tasks().size();
    for (const NodeId node : estimate_.workers()) {
        if (wanted == 0) break;
        const std::uint32_t free = isUp(node) ? bookings_.freeLanes(node) : 0;
        const std::uint32_t shown = view_->open().contains(node) ? view_->nodes()[node.index()].freeCores : 0;
        if (free <= shown) continue;
        lanes.push_back({node, static_cast<std::uint32_t>(std::min<std::size_t>(wanted, free - shown))});
        wanted -= lanes.back().lanes;
    }
    return lanes;
}

}  // namespace loom
