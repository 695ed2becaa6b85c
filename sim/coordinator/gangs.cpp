// Tasks that begin together (TaskTerms::together). The members that wait are always in one stage: they become ready, are placed,
// begin and are taken back all at once.
#include <algorithm>
#include <map>
#include <utility>

#include "sim/coordinator/coordinator.h"

namespace loom {

namespace {

// Whether holds(member) for all. Begins where the last call failed, so that members that come one by one cost O(1) each.
template <class Holds>
bool allMembers(std::span<const TaskId> members, std::size_t& cursor, Holds holds) {
    for (std::size_t i = 0; i < members.size(); ++i, cursor = (cursor + 1) % members.size())
        if (!holds(members[cursor])) return false;
    return true;
}

}  // namespace

// Each wants the node where it was last placed.
std::vector<GroupMember> Coordinator::waitingOf(GangId gang) const {
    std::vector<GroupMember> members;
    for (const TaskId task : gangs_.members(gang))
        if (waits(task)) members.push_back({task, row(task).node});
    return members;
}

std::uint32_t Coordinator::lanesOf(std::span<const GroupMember> members) const {
    std::uint32_t lanes = 0;
    for (const GroupMember& member : members)
        for (const NodeParts& each : member.nodes) lanes += each.parts * holdings_.lanesOfPart(member.task, each.node);
    return lanes;
}

bool Coordinator::mayTake(std::span<const GroupMember> members) const {
    return share_ == nullptr || share_->allows(holdings_.owner(), lanesOf(members));
}

void Coordinator::readyGangs() {
    const auto isDue = [this](TaskId task) {
        return !waits(task) || (row(task).stage == Stage::blocked && row(task).unmet == 0);
    };
    for (const GangId gang : std::exchange(gathering_, {})) {
        if (!allMembers(gangs_.members(gang), gangCursors_[gang], isDue)) continue;
        for (const GroupMember& member : waitingOf(gang)) {
            row(member.task).stage = Stage::ready;
            newlyReady_.push_back(member.task);
        }
    }
}

// An online scheduler has placed members: all go to the nodes that it named, or to others with room, or none goes anywhere.
Reason Coordinator::placeGang(GangId gang, Context& context) {
    std::vector<GroupMember> members = waitingOf(gang);
    for (GroupMember& member : members) {
        if (!view_->knowsReady(member.task)) return Reason::notTogether;
        const auto wish = wishes_.find(member.task);
        member.wanted = wish != wishes_.end() ? wish->second : NodeId::none();
    }
    if (!packGroup(estimate_, queues_ ? idleNodes() : nodesNow(), members)) return Reason::notTogether;
    if (!queues_ && !mayTake(members)) return Reason::overLimit;
    for (const GroupMember& member : members) {
        placements_.push_back({member.task, member.nodes.front().node});
        if (queues_) {
            enqueue(member.task, member.nodes.front().node, context);
        } else {
            seats_.set(member.task, finder_.free(member.task, member.nodes));
            place(member.task, seats_.of(member.task), context);
        }
    }
    placedNow_ += members.size();
    return Reason::none;
}

// A planned gang needs new lanes. Two members in one lane would wait for each other.
void Coordinator::replanGang(GangId gang, Context& context) {
    std::vector<GroupMember> members = waitingOf(gang);
    const auto backsOff = [this](const GroupMember& member) { return row(member.task).stage == Stage::backoff; };
    if (std::any_of(members.begin(), members.end(), backsOff) || !packGroup(estimate_, idleNodes(), members)) return;
    std::map<NodeId, std::vector<std::uint32_t>> unused;  // lanes, the shortest first
    for (const GroupMember& member : members) {
        std::vector<LaneRun> seat;
        for (const NodeParts& each : member.nodes) {
            if (!unused.contains(each.node)) unused[each.node] = lanes_.byLength(each.node);
            std::vector<std::uint32_t>& left = unused[each.node];
            const auto end = left.begin() + std::ptrdiff_t{each.parts} * holdings_.lanesOfPart(member.task, each.node);
            std::vector<std::uint32_t> lanes(left.begin(), end);
            left.erase(left.begin(), end);
            appendRuns(each.node, lanes, seat);
        }
        seats_.set(member.task, seat);
        place(member.task, seat, context);
    }
}

// A gang that lacks nothing but room stays in starting_.
void Coordinator::beginGangs(Context& context) {
    const auto isDue = [this](TaskId task) { return !waits(task) || isPrepared(task); };
    const auto leaves = [&](GangId gang) {
        if (!allMembers(gangs_.members(gang), gangCursors_[gang], isDue)) return true;
        std::vector<GroupMember> members = waitingOf(gang);
        if (members.empty()) return true;
        if (static_) return beginPlannedGang(members, context);
        if (queues_) return beginQueuedGang(members, context);
        for (const GroupMember& member : members) begin(member.task, seats_.of(member.task), context);
        return true;
    };
    std::size_t passed = 0;
    for (auto next = starting_.begin(); next != starting_.end() && (!queues_ || passed < kLookAhead);) {
        const auto gang = next++;
        if (leaves(*gang))
            starting_.erase(gang);
        else
            ++passed;
    }
}

bool Coordinator::beginPlannedGang(std::span<GroupMember> members, Context& context) {
    std::map<NodeId, std::uint32_t> lanes;
    std::size_t fitting = 0;  // reserved for the trial, so that each sees what those before it leave
    for (GroupMember& member : members) {
        const Seat line = seats_.of(member.task);
        bool fits = turns_.isNext(member.task, line, laneKey(members.front().task)) && holdings_.fits(member.task, line);
        for (const LaneRun& run : line) fits = fits && (lanes[run.node] += run.lanes) <= bookings_.freeLanes(run.node);
        if (!fits) break;
        holdings_.forEachNode(member.task, line, [&](NodeId node, std::uint32_t parts) {
            member.nodes.push_back({node, parts});
        });
        holdings_.reserve(member.task, line);
        ++fitting;
    }
    for (const GroupMember& member : members.first(fitting)) holdings_.release(member.task, seats_.of(member.task), false);
    if (fitting < members.size() || !mayTake(members)) return false;
    for (const GroupMember& member : members) {
        const Seat line = seats_.of(member.task);
        occupy(member.task, line, finder_.freeLike(member.task, line), context);
    }
    return true;
}

// Where there is room for the gang, but not on the nodes where its members wait, they move and begin once their inputs follow.
bool Coordinator::beginQueuedGang(std::span<GroupMember> members, Context& context) {
    if (!mayTakeMore() || bookings_.freeLanes() < members.size() || !packGroup(estimate_, nodesNow(), members) ||
        !mayTake(members))
        return false;
    const auto stays = [](const GroupMember& member) { return member.nodes.front().node == member.wanted; };
    const bool allStay = std::all_of(members.begin(), members.end(), stays);
    if (!allStay && !hasScheduler()) return false;
    for (const GroupMember& member : members) {
        if (stays(member)) continue;
        leaveNode(member.task);
        enqueue(member.task, member.nodes.front().node, context);
    }
    if (std::all_of(members.begin(), members.end(), [this](const GroupMember& member) { return isPrepared(member.task); }))
        for (const GroupMember& member : members) beginQueued(member.task, finder_.free(member.task, member.nodes), context);
    return true;
}

// A member has failed: those that run cannot go on without it.
void Coordinator::stopGang(GangId gang, Context& context) {
    for (const TaskId task : gangs_.members(gang))
        if (row(task).stage == Stage::running) takeBack(task, Reason::notTogether, context);
}

// After a disturbance: where a member is not ready or placed any more, the others are not either. True when any was taken back.
bool Coordinator::dissolveGangs(Context& context) {
    std::set<GangId> broken;
    for (const TaskId task : since_.tasks)
        if (gangs_.has(task) && (row(task).stage == Stage::blocked || row(task).stage == Stage::backoff))
            broken.insert(gangs_.of(task));
    bool any = false;
    for (const GangId gang : broken) {
        if (!static_) gathering_.insert(gang);
        for (const TaskId task : gangs_.members(gang)) {
            if (row(task).stage != Stage::ready && row(task).stage != Stage::placed) continue;
            takeBack(task, Reason::notTogether, context);
            if (row(task).unmet == 0) markReady(task);
            any = true;
        }
    }
    return any;
}

}  // namespace loom
