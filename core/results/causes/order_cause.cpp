// The order and the places of tasks that make a run end later than another.
#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/results/causes/schedule_facts.h"

namespace loom::causes {

namespace {

// Starting the task sooner gains little if others of its kind start late too, and end about as late. `delay` is in s.
GapCause lateGroupOf(const ScheduleFacts& worse, const ScheduleFacts& better, TaskId task, double delay) {
    const ScheduledTask& own = worse.tasks[task.index()];
    std::vector<Time> ends;
    Time otherEnd;
    for (std::size_t i = 0; i < worse.tasks.size(); ++i)
        if (const ScheduledTask* other = worse.runIn(better, TaskId(i));
            other != nullptr && worse.graph.kind(TaskId(i)) == worse.graph.kind(task)) {
            otherEnd = std::max(otherEnd, other->finish);
            const ScheduledTask& each = worse.tasks[i];
            if (&each != &own && each.start > other->start && each.finish > own.start && each.finish <= own.finish)
                ends.push_back(each.finish);
        }
    ranges::erase_if(ends, [&](Time end) { return end <= otherEnd; });
    if (ends.empty() || 3 * (own.finish - std::ranges::max(ends)).seconds() > delay) return {};
    return {GapCause::Kind::lateStart,
            Message("%1 start late, and end at %2",
                    {worse.tasksPhrase(task, ends.size() + 1), insteadOf(own.finish.seconds(), otherEnd.seconds())}),
            {},
            otherEnd,
            own.finish,
            task};
}

}  // namespace

GapCause causeInShares(const ScheduleFacts& worse, const ScheduleFacts& better, NodeId busy, NodeId idle,
                       const Stretch& stretch) {
    const auto workOf = [&](NodeId node) {
        const NodeId other = worse.counterpart(node);
        return insteadOf(worse.busyTimeOf(node), other.valid() ? better.busyTimeOf(other) : 0);
    };
    return {GapCause::Kind::idleNode,
            Message("%1 computes for %2, and %3 for %4",
                    {worse.platform.node(busy).name, workOf(busy), worse.platform.node(idle).name, workOf(idle)}),
            idle, stretch.begin, stretch.end};
}

GapCause causeInOrder(const ScheduleFacts& worse, const ScheduleFacts& better) {
    TaskId task;
    // The s of a delay that no later task of the path makes up for.
    double longest = 0, lasting = (worse.run.totals.lastCommit - better.run.totals.lastCommit).seconds();
    for (auto step = worse.path.rbegin(); step != worse.path.rend(); ++step) {
        const ScheduledTask* other = worse.runIn(better, step->task);
        if (other == nullptr || other->start >= step->begin) continue;
        // A repeated task counts with its last attempt, and only if the better run repeats it too.
        if (worse.repeated.contains(step->task) &&
            (!better.repeated.contains(worse.counterpart(step->task)) || step->end != worse.tasks[step->task.index()].finish))
            continue;
        const double more = std::min(lasting, worse.waitOf(step->task) - better.waitOf(worse.counterpart(step->task)));
        if (more > longest) std::tie(task, longest) = std::pair(step->task, more);
        lasting = std::min(lasting, (worse.tasks[step->task.index()].ready - other->ready).seconds());
    }
    if (!task.valid()) return {};
    if (GapCause group = lateGroupOf(worse, better, task, longest); group.kind != GapCause::Kind::none) return group;
    const ScheduledTask& own = worse.tasks[task.index()];
    const Stretch wait{own.ready, own.start};
    double beside = 0;  // s of other tasks while it runs
    for (const ScheduledTask& each : worse.tasks)
        if (&each != &own && each.finish > own.start && each.start < own.finish)
            beside += (std::min(each.finish, own.finish) - std::max(each.start, own.start)).seconds();
    const bool isBehindOthers = 2 * overlapOf(worse.nodes[own.node.index()].idle, wait) < wait.seconds();
    const bool runsAlone =
        worse.platform.totalCores() > 1 && 3 * beside < worse.secondsOf(task) && 4 * worse.secondsOf(task) > longest;
    // The task before it on its node has itself waited, and the order of a plan keeps the node from going on.
    const auto ahead = ranges::find_if(worse.tasks, [&](const ScheduledTask& each) {
        return &each != &own && each.node == own.node && each.finish == own.start;
    });
    if (!isBehindOthers && !worse.run.plan.empty() && ahead != worse.tasks.end())
        return {GapCause::Kind::lateStart,
                Message("%1 waits %2 on a mostly idle node, planned behind %3",
                        {worse.nameOf(task), formatDuration(wait.seconds()),
                         worse.nameOf(TaskId(static_cast<std::size_t>(ahead - worse.tasks.begin())))}),
                own.node,
                own.ready,
                own.finish,
                task};
    return {GapCause::Kind::lateStart,
            Message("%1 starts at %2%select{|, behind other tasks}3%select{|, and runs alone}4",
                    {worse.nameOf(task), insteadOf(own.start.seconds(), worse.runIn(better, task)->start.seconds()),
                     isBehindOthers, runsAlone}),
            own.node,
            own.ready,
            own.finish,
            task};
}

}  // namespace loom::causes
