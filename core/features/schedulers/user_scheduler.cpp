#include "core/features/schedulers/user_scheduler.h"

#include <algorithm>

#include "core/model/cost/pieces.h"
#include "core/schedule/planning/priority_order.h"

namespace loom {

namespace {

// The node on which a planned task makes the object; none() before that task is placed.
NodeId plannedSource(const View& view, const PartialSchedule* schedule, DataId data, NodeId node) {
    const TaskId producer = view.estimate.graph().producer(data);
    if (producer.valid()) return schedule != nullptr && schedule->isPlaced(producer) ? schedule->node(producer) : NodeId::none();
    if (const NodeId origin = view.estimate.earlierOrigin(data); origin.valid()) return origin;
    const NodeId storage = view.estimate.platform().storage();
    return storage.valid() ? storage : node;
}

}  // namespace

void PlacingRound::begin(const View& view, std::vector<Placement>& placements) {
    idle_.look(view);
    placements_ = &placements;
    ++round_;
    placedIn_.resize(view.estimate.graph().taskCount(), 0);
}

NodeId PlacingRound::place(TaskId task, NodeId node) {
    node = idle_.take(task, node);
    placedIn_[task.index()] = round_;
    placements_->push_back({task, node});
    return node;
}

std::size_t knownDataCount(const View& view) {
    const TaskGraph& graph = view.estimate.graph();
    const Addition* next = view.knownTasks < graph.taskCount() ? graph.additionOf(TaskId(view.knownTasks)) : nullptr;
    return next != nullptr ? next->firstData.index() : graph.dataCount();
}

TaskSpan knownChildren(const View& view, TaskId task) {
    return tasksBelow(view.estimate.graph().successors(task), view.knownTasks);
}

// The order takes the smallest free id first, so it ends one piece before it begins the next.
TaskSpan knownTopologicalOrder(const View& view) {
    const std::uint32_t* order = view.estimate.graph().topologicalOrder().rawItems();
    return order != nullptr ? TaskSpan(order, knownTaskCount(view)) : TaskSpan::consecutive(0, knownTaskCount(view));
}

std::span<const double> KnownRanks::of(const View& view) {
    if (ranks_.empty() || view.estimate.graph().additions().empty()) ranks_ = meanUpwardRanks(view.estimate, Averaging::pairs);
    return std::span(ranks_).first(knownTaskCount(view));
}

EdgeId edgeBetween(const TaskGraph& graph, TaskId parent, TaskId child) {
    const TaskSpan children = graph.successors(parent);
    std::size_t low = 0;
    for (std::size_t high = children.size(); low < high;) {
        const std::size_t middle = (low + high) / 2;
        if (children[middle] < child)
            low = middle + 1;
        else
            high = middle;
    }
    return low < children.size() && children[low] == child ? graph.outEdges(parent)[low] : EdgeId::none();
}

bool isDataOn(const View& view, const PartialSchedule* schedule, DataId data, NodeId node) {
    return view.data != nullptr ? view.data->has(data, node) : plannedSource(view, schedule, data, node) == node;
}

double missingBytes(const View& view, const PartialSchedule* schedule, TaskId task, NodeId node) {
    const TaskGraph& graph = view.estimate.graph();
    double bytes = 0;
    for (const DataId data : graph.inputs(task))
        if (!isDataOn(view, schedule, data, node)) bytes += graph.dataBytes(data);
    return bytes;
}

Time fetchTime(const View& view, const PartialSchedule* schedule, TaskId task, NodeId node) {
    Time longest = inputsThere(view, task, node) - view.now;
    if (view.data != nullptr) return longest;
    for (const DataId data : view.estimate.graph().inputs(task)) {
        const NodeId source = plannedSource(view, schedule, data, node);
        longest = std::max(longest, source.valid() ? view.estimate.dataTime(data, source, node) : Time::never());
    }
    return longest;
}

TaskId leftOut(const PartialSchedule& schedule) {
    const Estimator& estimate = schedule.estimate();
    for (std::size_t t = 0; t < schedule.graph().taskCount(); ++t) {
        if (schedule.isPlaced(TaskId(t)) || !schedule.canPlace(TaskId(t))) continue;
        for (const NodeId node : schedule.workers())
            if (estimate.canRun(TaskId(t), node)) return TaskId(t);
    }
    return TaskId::none();
}

NodeView nodeNow(const View& view, NodeId node) {
    return view.nodes.empty() ? idleNode(view.estimate.platform(), node) : view.nodes[node.index()];
}

}  // namespace loom
