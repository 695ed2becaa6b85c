#include "core/features/schedulers/frameworks/dask_groups.h"

#include <algorithm>
#include <set>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/model/cost/pieces.h"

namespace loom {

DaskGroups::DaskGroups(const TaskGraph& graph) : groupOf_(graph.taskCount()) {
    std::vector<std::uint32_t> latest(std::max<std::size_t>(1, graph.kindCount()), 0);  // by kind: its group, counted from 1
    for (const GraphPiece& piece : graphPieces(graph)) {
        const std::size_t earlier = groups_.size();
        for (const TaskId task : piece.tasks()) {
            std::uint32_t& group = latest[graph.kind(task).index()];
            if (group <= earlier) {
                groups_.emplace_back();
                group = static_cast<std::uint32_t>(groups_.size());
            }
            groupOf_[task.index()] = group - 1;
            ++groups_[group - 1].size;
        }
    }
    std::set<std::pair<std::size_t, std::size_t>> reads;
    for (std::size_t t = 0; t < graph.taskCount(); ++t)
        for (const TaskId parent : graph.predecessors(TaskId(t))) reads.insert({groupOf_[t], of(parent)});
    for (const auto& [group, from] : reads) {
        ++groups_[group].dependencies;
        groups_[group].dependencyTasks += groups_[from].size;
    }
}

bool DaskGroups::isRootish(TaskId task, std::size_t threads) const {
    const Group& group = groups_[of(task)];
    return group.size > 2 * threads && group.dependencies < 5 && group.dependencyTasks < 5;
}

std::vector<std::uint32_t> depthFirstOrder(const TaskGraph& graph) {
    struct Visit {
        TaskId task;
        std::size_t next = 0;  // parent to look at
    };
    std::vector<std::uint32_t> order(graph.taskCount());
    std::vector<bool> seen(graph.taskCount(), false);
    std::uint32_t place = 0;
    std::vector<Visit> path;
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        if (!childrenInPiece(graph, TaskId(t)).empty()) continue;
        seen[t] = true;
        path.push_back({TaskId(t)});
        while (!path.empty()) {
            Visit& visit = path.back();
            const TaskSpan parents = graph.predecessors(visit.task);
            if (visit.next == parents.size()) {
                order[visit.task.index()] = place++;
                path.pop_back();
                continue;
            }
            const TaskId parent = parents[visit.next++];
            if (seen[parent.index()]) continue;
            seen[parent.index()] = true;
            path.push_back({parent});
        }
    }
    return order;
}

std::vector<std::uint32_t> daskOrder(const TaskGraph& graph) {
    std::vector<std::uint32_t> order = depthFirstOrder(graph);
    std::vector<TaskId> tasks(order.size());
    for (std::size_t t = 0; t < order.size(); ++t) tasks[order[t]] = TaskId(t);
    stableSort(tasks, [&](TaskId a, TaskId b) { return graph.priority(a) > graph.priority(b); });
    for (std::uint32_t place = 0; place < tasks.size(); ++place) order[tasks[place].index()] = place;
    return order;
}

}  // namespace loom
