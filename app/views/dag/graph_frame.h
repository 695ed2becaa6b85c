// What one picture of the task graph is painted from.
#pragma once

#include <QFont>

#include "app/views/canvas/shown_states.h"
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
    bool stressesPath = false;
    TaskId selected{}, hovered{};
    std::vector<EdgeFlow> flows{};  // empty in an exported figure
    ShownStates states{scenario, replay};

    [[nodiscard]] TaskStatus status(TaskId task) const {
        TaskStatus shown = replay.tasks()[task.index()];
        shown.state = states.of(task);
        return shown;
    }
    [[nodiscard]] bool isAdded(TaskId task) const { return replay.tasks()[task.index()].state != TaskState::notAdded; }
    [[nodiscard]] std::uint8_t colorOf(TaskId task) const {
        return colors == nullptr ? kNoGroup : colors->of(task, replay.tasks()[task.index()].node);
    }
};

}  // namespace loom
