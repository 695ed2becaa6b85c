#include "core/schedule/user_scheduler.h"

#include <algorithm>

namespace loom {

namespace {

// Where an object will be that a plan's task makes; none() before that task is placed.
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

void PlacingRound::place(TaskId task, NodeId node) {
    idle_.take(task, node);
    placedIn_[task.index()] = round_;
    placements_->push_back({task, node});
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
