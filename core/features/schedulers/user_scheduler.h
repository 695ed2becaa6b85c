// Queries and placement shared by users' schedulers in Lua (sim/features/schedulers) and in C++ (core/api).
#pragma once

#include <algorithm>
#include <cstdint>
#include <span>
#include <vector>

#include "core/schedule/online/idle_nodes.h"
#include "core/schedule/planning/partial_schedule.h"

namespace loom {

// One decision round of an online scheduler: it tracks the idle nodes as tasks are placed. The view and the list must outlive the
// round.
class PlacingRound {
public:
    void begin(const View& view, std::vector<Placement>& placements);
    [[nodiscard]] const IdleNodes& idle() const { return idle_; }
    [[nodiscard]] bool isPlaced(TaskId task) const { return placedIn_[task.index()] == round_; }  // during the current decision
    // Whether the task is unplaced in this decision and fits the node. Only the coordinator knows whether it is ready.
    [[nodiscard]] bool fits(TaskId task, NodeId node) const { return !isPlaced(task) && idle_.fits(task, node); }
    // The lowest node not below `from` that fits(); none() when there is none.
    [[nodiscard]] NodeId nextFit(TaskId task, NodeId from) const {
        return isPlaced(task) ? NodeId::none() : idle_.nextFor(task, from);
    }
    NodeId place(TaskId task, NodeId node);  // returns what IdleNodes::take() does
    void end(DecisionLog* log, std::uint32_t& step) { idle_.completeGangs(*placements_, log, step); }

private:
    IdleNodes idle_;
    std::vector<Placement>* placements_ = nullptr;
    std::uint32_t round_ = 0;
    std::vector<std::uint32_t> placedIn_;  // by task: the round in which it was last placed
};

// In a growing graph, users see only the tasks and objects added so far, which come first.
inline std::uint32_t knownTaskCount(const View& view) {
    return std::min(view.knownTasks, static_cast<std::uint32_t>(view.estimate.graph().taskCount()));
}
std::size_t knownDataCount(const View& view);
TaskSpan knownChildren(const View& view, TaskId task);
TaskSpan knownTopologicalOrder(const View& view);

// rank_u of the known tasks. Those of a piece never change, so a graph that grows is ranked once. One for each run.
class KnownRanks {
public:
    std::span<const double> of(const View& view);

private:
    std::vector<double> ranks_;
};

// The edge from a task to one of its children; none() when there is none.
EdgeId edgeBetween(const TaskGraph& graph, TaskId parent, TaskId child);

// Whether the object is on the node: in the run if `schedule` is null, and otherwise according to its producer's place in the
// plan. Objects without a producer start at the storage node, or everywhere.
bool isDataOn(const View& view, const PartialSchedule* schedule, DataId data, NodeId node);
// Bytes of the task's inputs that are not on the node.
double missingBytes(const View& view, const PartialSchedule* schedule, TaskId task, NodeId node);
// The time until all the task's inputs are on the node if fetched now; never() if one does not exist yet.
Time fetchTime(const View& view, const PartialSchedule* schedule, TaskId task, NodeId node);

// A task that the plan leaves without a node though one could run it; none() when there is none.
TaskId leftOut(const PartialSchedule& schedule);

// A node as it is now, or, in views that do not describe nodes, before the first task.
NodeView nodeNow(const View& view, NodeId node);

}  // namespace loom
