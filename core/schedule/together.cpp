#include "core/schedule/together.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/schedule/planning/gang_index.h"
#include "core/schedule/planning/gang_planner.h"

namespace loom {

namespace {

// A run queues a gang at its last member's position. A member of zero duration must still precede longer tasks that take its lane
// in the same instant, so its whole gang moves forward.
void advanceGangsOfNoDuration(const GangIndex& gangs, std::span<Placement> plan) {
    std::set<TaskId> leaders;
    for (const Placement& each : plan)
        if (each.start == each.finish) leaders.insert(gangs.leader(each.task));
    stableSort(plan, {},
               [&](const Placement& each) { return std::pair(each.start, !leaders.contains(gangs.leader(each.task))); });
}

}  // namespace

void beginTogether(const View& view, std::span<const Placement> plan, DecisionLog* log, std::vector<Placement>& out) {
    constexpr std::size_t kNoTurn = ~std::size_t{0};
    const TaskGraph& graph = view.estimate.graph();
    const GangIndex gangs(graph);
    std::vector<Placement> sorted(plan.begin(), plan.end());
    stableSort(sorted, {}, &Placement::start);
    std::vector<NodeId> planned(graph.taskCount());
    // By task; a gang's leader has the last turn and the missing parents of all members.
    std::vector<std::size_t> turn(graph.taskCount(), kNoTurn), missing(graph.taskCount(), 0);
    for (std::size_t i = sorted.size(); i-- > 0;) {
        planned[sorted[i].task.index()] = sorted[i].node;
        turn[sorted[i].task.index()] = i;
    }
    const TaskSpan tasks = TaskSpan::consecutive(0, graph.taskCount());
    for (const TaskId task : tasks) {
        const std::size_t leader = gangs.leader(task).index();
        turn[leader] = std::max(turn[leader], turn[task.index()]);
        missing[leader] += graph.predecessors(task).size();
    }
    std::set<std::pair<std::size_t, TaskId>> ready;
    for (const TaskId task : tasks)
        if (gangs.leader(task) == task && missing[task.index()] == 0) ready.emplace(turn[task.index()], task);

    const Rationale reason{
        Message("the task starts on its planned node once enough resources are free, and a gang once all its tasks fit"),
        kEftScore};
    PartialSchedule schedule(view, Fill::insertion, reason, nullptr);
    schedule.tell(log);
    GangPlanner planner(schedule, planned);
    // A task that the plan left out has no turn: its gang cannot begin.
    while (!ready.empty() && ready.begin()->first != kNoTurn && !schedule.cancelled()) {
        const TaskId leader = ready.begin()->second;
        ready.erase(ready.begin());
        const std::span<const TaskId> members = gangs.with(leader);
        if (!(members.size() == 1 ? placeOnOrElse(schedule, leader, planned[leader.index()], 0) : planner.place(members)))
            continue;
        for (const TaskId task : members)
            for (const TaskId child : graph.successors(task))
                if (const TaskId next = gangs.leader(child); --missing[next.index()] == 0)
                    ready.emplace(turn[next.index()], next);
    }
    const std::size_t first = out.size();
    schedule.emitAsPlaced(out);
    advanceGangsOfNoDuration(gangs, std::span(out).subspan(first));
}

}  // namespace loom
