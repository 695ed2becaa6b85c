// When tasks become ready in a plan.
#pragma once

#include <cstdint>
#include <vector>

#include "core/model/graph/task_graph.h"

namespace loom {

// Calls enter(task) once all of a task's parents are placed, and immediately for tasks without parents.
class ReadyCount {
public:
    template <class Enter>
    ReadyCount(const TaskGraph& graph, Enter enter) : graph_(graph), missing_(graph.taskCount()) {
        for (std::size_t i = 0; i < missing_.size(); ++i) {
            missing_[i] = static_cast<std::uint32_t>(graph.predecessors(TaskId(i)).size());
            if (missing_[i] == 0) enter(TaskId(i));
        }
    }
    template <class Enter>
    void placed(TaskId task, Enter enter) {
        for (const TaskId child : graph_.successors(task))
            if (--missing_[child.index()] == 0) enter(child);
    }

private:
    const TaskGraph& graph_;
    std::vector<std::uint32_t> missing_;  // parents not placed, by task
};

}  // namespace loom
