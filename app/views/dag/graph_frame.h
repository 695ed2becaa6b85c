// What one picture of the task graph is painted from.
#pragma once

#include <QFont>

#include "app/views/canvas/task_groups.h"
#include "app/views/dag/edge_flow.h"

namespace loom {

class FailureHistory;
struct LimitingPath;

struct GraphFrame {
    const Scenario& scenario;
    const Replay& replay;
    const TaskGroups* colors = nullptr;  // null: tasks have the colours of their states
    QFont font{};
    const LimitingPath* path = nullptr;  // null: the critical path is not shown
    const FailureHistory* failures = nullptr;
    TaskId selected{}, hovered{};
    std::vector<EdgeFlow> flows{};  // empty in an exported figure

    [[nodiscard]] const TaskStatus& status(TaskId task) const { return replay.tasks()[task.index()]; }
    [[nodiscard]] bool isAdded(TaskId task) const { return status(task).state != TaskState::notAdded; }
    [[nodiscard]] std::uint8_t colorOf(TaskId task) const {
        return colors == nullptr ? kNoGroup : colors->of(task, status(task).node);
    }
};

}  // namespace loom
