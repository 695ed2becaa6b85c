// What Dask knows of a graph before it runs: groups of tasks, and the order in which it would have them done.
#pragma once

#include <cstdint>
#include <vector>

#include "core/model/graph/task_graph.h"

namespace loom {

// A group is all tasks of one kind in one piece of the graph: Dask groups by the function's name and the call that made the tasks.
class DaskGroups {
public:
    explicit DaskGroups(const TaskGraph& graph);

    [[nodiscard]] std::size_t count() const { return groups_.size(); }
    [[nodiscard]] std::size_t of(TaskId task) const { return groupOf_[task.index()]; }
    [[nodiscard]] std::size_t size(TaskId task) const { return groups_[of(task)].size; }  // of its group
    // A group of roots: more than two tasks a thread, and fewer than five tasks in fewer than five groups it reads from.
    [[nodiscard]] bool isRootish(TaskId task, std::size_t threads) const;

private:
    struct Group {
        std::size_t size = 0;
        std::size_t dependencies = 0;      // groups it reads from
        std::size_t dependencyTasks = 0;   // their tasks
    };
    std::vector<Group> groups_;
    std::vector<std::uint32_t> groupOf_;  // by task
};

// The place of every task in a depth-first order: towards each exit in index order, what it needs before it, so that one branch
// is done before the next begins. (Dask's own order also weighs branches against each other.) O(n + e).
// A graph that grows is ordered piece after piece.
std::vector<std::uint32_t> depthFirstOrder(const TaskGraph& graph);
// The same among tasks of equal priority of the user's; greater ones go before.
std::vector<std::uint32_t> daskOrder(const TaskGraph& graph);

}  // namespace loom
