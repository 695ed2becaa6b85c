#include "sim/logic/coordinator/plan_executor.h"

#include <algorithm>
#include <cassert>
#include <map>
#include <utility>

#include "core/base/ranges.h"

namespace loom {

void PlanExecutor::placePiece(std::size_t first, Context& context) {
    assert(setup_.planned);
    const std::vector<TaskId> planned = allocator_.assignPlanned(plan_, first);
    for (const TaskId task : planned) {
        const Slots taskSlots = allocator_.assigned(task);
        if (setup_.plain || (channel_.isSchedulerUp() && allocator_.isUp(taskSlots)))
            placer_.place(task, taskSlots, context);
        else
            disturbance_.addTask(task);
    }
    if (first + planned.size() == tasks_.known()) return;
    TaskId left(0);
    while (allocator_.planOrder(left) != NodeAllocator::kUnplanned) left = TaskId(left.index() + 1);
    const bool anywhere =
        ranges::any_of(setup_.estimate.workers(), [&](NodeId node) { return setup_.estimate.canRun(left, node); });
    tasks_.fail(Message(
        "task %1%select{ can run on no node of this platform| would not end within the 292 years that simulated time can count}2",
        {setup_.graph.name(left), anywhere}));
}

void PlanExecutor::replan(Context& context) {
    if (replanning_) replanning_->planIfWanted(context);
    const std::span<const TaskId> touched = disturbance_.tasks();
    assert(setup_.planned && std::ranges::is_sorted(touched));
    const bool allTouched = unplaced_.empty();
    std::vector<std::pair<std::uint64_t, TaskId>> inOrder;  // sorted by the order of the plan
    inOrder.reserve(unplaced_.size());
    for (const TaskId task : unplaced_) inOrder.emplace_back(allocator_.planOrder(task), task);
    for (const TaskId task : touched)
        if (tasks_.is(task, TaskStage::blocked)) inOrder.emplace_back(allocator_.planOrder(task), task);
    if (inOrder.empty()) return;
    sortUnique(inOrder);
    allocator_.updateBacklog();
    const GangIndex& gangs = setup_.gangs;
    std::vector<TaskId> left;  // tasks that wait for a repair
    for (const auto& [order, task] : inOrder) {
        const bool mayFit = disturbance_.hasRepair() || allTouched || std::binary_search(touched.begin(), touched.end(), task);
        // The members of a gang follow each other, and the first speaks for all.
        const bool tried = gangs.has(task) && !left.empty() && gangs.of(left.back()) == gangs.of(task);
        if (mayFit && !tried && channel_.isSchedulerUp() && tasks_.is(task, TaskStage::blocked)) replanTask(task, context);
        if (tasks_.is(task, TaskStage::blocked)) left.push_back(task);
    }
    unplaced_.swap(left);
}

void PlanExecutor::replanTask(TaskId task, Context& context) {
    if (setup_.gangs.has(task)) return replanGang(setup_.gangs.of(task), context);
    if (!disturbance_.hasRestart() || !allocator_.isUp(allocator_.assigned(task))) {
        const NodeId node = chooseNode(task, context.now());
        const Slots taskSlots = node.valid() ? allocator_.finder().planned(task, node) : Slots();
        if (taskSlots.empty()) return;
        allocator_.assign(task, taskSlots);
    }
    placer_.place(task, allocator_.assigned(task), context);
}

// Each member gets lanes of its own: two in one lane would wait for each other.
void PlanExecutor::replanGang(GangId gang, Context& context) {
    std::vector<GroupMember> members = tasks_.waitingMembers(gang);
    const auto backsOff = [this](const GroupMember& member) { return tasks_.is(member.task, TaskStage::backoff); };
    if (ranges::any_of(members, backsOff) || !packGroup(setup_.estimate, allocator_.idleNodes(), members)) return;
    std::map<NodeId, std::vector<std::uint32_t>> unused;  // lanes, the shortest first
    for (const GroupMember& member : members) {
        std::vector<LaneRun> taskSlots;
        for (const NodeParts& each : member.nodes) {
            if (!unused.contains(each.node)) unused[each.node] = allocator_.lanes().byLength(each.node);
            std::vector<std::uint32_t>& left = unused[each.node];
            const auto end = left.begin() +
                             static_cast<std::ptrdiff_t>(each.parts) * allocator_.holdings().lanesOfPart(member.task, each.node);
            std::vector<std::uint32_t> lanes(left.begin(), end);
            left.erase(left.begin(), end);
            appendRuns(each.node, lanes, taskSlots);
        }
        allocator_.assign(member.task, taskSlots);
        placer_.place(member.task, taskSlots, context);
    }
}

// The best live node. A log that asks about the task hears what was compared.
NodeId PlanExecutor::chooseNode(TaskId task, Time now) {
    RunLog* log = setup_.options.log;
    if (log == nullptr || !log->wants(task)) return bestLiveNode(task, nullptr);
    std::vector<Candidate> compared;
    const NodeId node = bestLiveNode(task, &compared);
    if (!node.valid()) return node;
    for (Candidate& option : compared) {
        option.dataReady += now;
        option.start += now;
        option.finish += now;
        option.score = option.finish.seconds();
    }
    log->moment(now);
    log->recovered(Decision{
        task, node, 0, static_cast<double>(allocator_.planOrder(task)),
        Message("after a failure, in the order of the plan: the live node where it would finish first, behind what waits there; "
                "inputs that do not exist yet are left out, and a running task counts with its whole time"),
        kEftScore, std::move(compared)});
    return node;
}

// Where the task would finish first: behind what is queued there, after the longest fetch (minimum completion time, Maheswaran et
// al. 1999). Lowest index on ties. The nodes looked at are appended to `compared`, in times from now, unless that is null.
NodeId PlanExecutor::bestLiveNode(TaskId task, std::vector<Candidate>* compared) {
    const Estimator& estimate = setup_.estimate;
    const DataTable& locations = mover_.locations();
    const Backlog& backlog = allocator_.backlog();
    assert(backlog.isKept());
    existingInputs_.clear();
    for (const DataId data : setup_.graph.inputs(task))
        if (locations.exists(data)) existingInputs_.push_back(data);
    const auto fetchTime = [&](NodeId node) {
        Time longest = Time::zero();
        for (const DataId data : existingInputs_) {
            const NodeId from = locations.source(data, node);
            if (from.valid() && from != node) longest = std::max(longest, estimate.dataTime(data, from, node));
        }
        return longest;
    };
    if (compared == nullptr && (setup_.plain || setup_.graph.termsNumber(task) == 0)) {
        // Where the inputs come before the queue ends, no fetch can make another node better.
        const NodeId soonest = backlog.soonest(task);
        if (!soonest.valid() || fetchTime(soonest) <= backlog.queue(soonest)) return soonest;
    }
    NodeId best;
    Time bestFinish = Time::never();
    for (const NodeId node : estimate.workers()) {
        const Time compute = estimate.computeTime(task, node);
        if (!allocator_.isUp(node) || compute.isNever() || (!setup_.plain && !mover_.isNearEnough(task, node))) continue;
        const Time fetch = fetchTime(node);
        const Time start = std::max(backlog.queue(node), fetch);
        const Time finish = start + compute;
        if (compared != nullptr) compared->push_back({node, fetch, start, finish});
        if (finish >= bestFinish) continue;
        best = node;
        bestFinish = finish;
    }
    return best;
}

}  // namespace loom
