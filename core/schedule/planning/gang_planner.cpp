#include "core/schedule/planning/gang_planner.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

namespace {

constexpr std::size_t kRecentGangs = 16;
constexpr int kMomentsPerGang = 64;

}  // namespace

GangPlanner::GangPlanner(PartialSchedule& schedule, std::span<const NodeId> planned)
    : schedule_(schedule),
      estimate_(schedule.estimate()),
      planned_(planned),
      idle_(idleViews(estimate_.platform())),
      recent_(kRecentGangs, Time::zero()) {}

bool GangPlanner::place(std::span<const TaskId> tasks) {
    Members members;
    for (const TaskId task : tasks) members.push_back({task, planned_[task.index()]});
    // The largest members choose first.
    std::ranges::stable_sort(members, std::greater(), [this](const GroupMember& member) {
        return std::uint64_t{schedule_.graph().cores(member.task)} * schedule_.parts(member.task);
    });
    if (!packGroup(estimate_, idle_, members)) return false;
    Time start = commonStart(members);
    trySooner(members, start);
    if (start.isNever()) return false;
    std::ranges::sort(members, {}, &GroupMember::task);
    for (const GroupMember& member : members) schedule_.placeMember(member.task, member.nodes, start, lasts(member));
    recent_.pop_front();
    recent_.push_back(start);
    return true;
}

Time GangPlanner::lasts(const GroupMember& member) const {
    Time longest = Time::zero();
    for (const NodeParts& each : member.nodes) longest = std::max(longest, estimate_.computeTime(member.task, each.node));
    return longest;
}

// The earliest common start on the members' nodes. For as long as a member runs, a node must hold it and all members there that
// run longer.
Time GangPlanner::commonStart(const Members& members) const {
    struct Claim {
        NodeId node;
        Time lasts;
        Needs needs;
    };
    std::vector<Claim> claims;
    Time start = Time::zero();
    for (const GroupMember& member : members) {
        start = std::max(start, schedule_.dataReady(member.task, member.nodes.front().node));
        const Time held = lasts(member);
        for (const NodeParts& each : member.nodes)
            claims.push_back({each.node, held, schedule_.needs(member.task, each.node).times(each.parts)});
    }
    std::ranges::stable_sort(claims, std::greater(), [](const Claim& claim) { return std::pair(claim.node, claim.lasts); });
    std::map<std::pair<NodeId, std::uint32_t>, std::uint32_t> devices;
    for (std::size_t i = 0; i < claims.size(); ++i) {
        Needs& needs = claims[i].needs;
        if (needs.device != Needs::kNone) needs.devices = devices[{claims[i].node, needs.device}] += needs.devices;
        if (i == 0 || claims[i - 1].node != claims[i].node) continue;
        needs.cores += claims[i - 1].needs.cores;
        needs.memory += claims[i - 1].needs.memory;
    }
    for (Time before = Time::never(); start != before;) {
        before = start;
        for (const Claim& claim : claims) start = schedule_.timeline(claim.node).earliest(start, claim.lasts, claim.needs);
    }
    return ranges::any_of(claims, [&](const Claim& claim) { return (start + claim.lasts).isNever(); }) ? Time::never() : start;
}

void GangPlanner::trySooner(Members& best, Time& start) {
    Time moment = std::ranges::min(recent_), shortest = Time::never();
    if (moment > start) return;
    std::uint64_t cores = 0;
    ready_.assign(best.size(), {});
    for (std::size_t i = 0; i < best.size(); ++i) {
        const TaskId task = best[i].task;
        for (const NodeId node : schedule_.workers()) {
            const Time duration = estimate_.computeTime(task, node);
            shortest = std::min(shortest, duration);
            ready_[i].push_back(duration.isNever() ? duration : schedule_.dataReady(task, node));
        }
        moment = std::max(moment, std::ranges::min(ready_[i]));
        cores += std::uint64_t{schedule_.graph().cores(task)} * schedule_.parts(task);
    }
    Members trial = best;
    for (int tried = 0; tried < kMomentsPerGang && !schedule_.cancelled(); ++tried, moment = changeAfter(moment)) {
        moment = schedule_.allSlots().earliest(moment, shortest, cores);
        if (moment > start || moment.isNever()) return;
        if (!packAt(moment, trial)) continue;
        if (const Time sooner = commonStart(trial); sooner <= start) {
            start = sooner;
            best = trial;
        }
    }
}

// Each member prefers its own node if that has room at `start`, and otherwise the one where it ends first. Room is counted in
// cores, so the answer is a proposal that commonStart() judges.
bool GangPlanner::packAt(Time start, Members& members) const {
    std::vector<NodeView> nodes = idle_;
    for (NodeView& node : nodes) node.freeCores = 0;
    std::vector<std::uint32_t> wished(nodes.size(), 0);  // cores requested on each node
    std::set<std::pair<NodeId, std::uint32_t>> apart;
    for (std::size_t i = 0; i < members.size(); ++i) {
        GroupMember& member = members[i];
        member.wanted = NodeId::none();
        std::pair least(true, Time::never());
        bool anywhere = false;
        for (std::size_t w = 0; w < schedule_.workers().size(); ++w) {
            const NodeId node = schedule_.workers()[w];
            const SlotTimeline& timeline = schedule_.timeline(node);
            if (ready_[i][w].isNever() || timeline.partsDuring(start, Time::zero(), Needs(1)) == 0) continue;
            const Time duration = estimate_.computeTime(member.task, node);
            const Needs needs = schedule_.needs(member.task, node);
            const std::uint32_t cores = timeline.partsDuring(start, duration, needs) * needs.cores;
            nodes[node.index()].freeCores = std::max(nodes[node.index()].freeCores, cores);
            if (cores == 0 || ready_[i][w] > start) continue;
            anywhere = true;
            const std::pair cost(node != planned_[member.task.index()], duration);
            if (cost >= least || cores < wished[node.index()] + needs.cores) continue;
            if (apart.contains({node, needs.apart})) continue;
            least = cost;
            member.wanted = node;
        }
        if (!anywhere) return false;
        if (!member.wanted.valid()) continue;
        const Needs needs = schedule_.needs(member.task, member.wanted);
        wished[member.wanted.index()] += needs.cores;
        if (needs.apart != Needs::kNone) apart.emplace(member.wanted, needs.apart);
    }
    return packGroup(estimate_, nodes, members);
}

// The next time at which a task starts or ends or inputs arrive; never() if there is none.
Time GangPlanner::changeAfter(Time time) const {
    Time next = Time::never();
    for (const NodeId node : schedule_.workers()) next = std::min(next, schedule_.timeline(node).changeAfter(time, Needs(1)));
    for (const std::vector<Time>& row : ready_)
        for (const Time ready : row)
            if (ready > time) next = std::min(next, ready);
    return next;
}

}  // namespace loom
