// What a task graph needs at most if no task ever waits for a worker.
#pragma once

#include <algorithm>
#include <utility>
#include <vector>

#include "core/model/graph/graph_measures.h"

namespace loom {

// The greatest sum of the demands of tasks that run at once, if each starts as soon as it is ready.
inline double peakDemand(const TaskGraph& graph, const TaskWeight& seconds, const TaskWeight& demand) {
    std::vector<double> ends(graph.taskCount());
    std::vector<std::pair<double, double>> changes;  // a time, and the change of the demand
    for (const TaskId task : graph.topologicalOrder()) {
        double start = graph.release(task);
        for (const TaskId parent : graph.predecessors(task)) start = std::max(start, ends[parent.index()]);
        ends[task.index()] = start + seconds(task);
        if (const double own = demand(task); own > 0) changes.insert(changes.end(), {{start, own}, {ends[task.index()], -own}});
    }
    std::ranges::sort(changes);
    double sum = 0, most = 0;
    for (const auto& [time, change] : changes) most = std::max(most, sum += change);
    return most;
}

}  // namespace loom
