// The states of tasks as the views show them, in which waiting for a core and waiting for data are two states.
#pragma once

#include <array>
#include <utility>
#include <vector>

#include "core/results/trace/replay.h"
#include "core/scenario/scenario.h"

namespace loom {

// The Replay has one state for all tasks that are placed and have not begun. Here such a task counts as `ready` unless it holds
// a core or one of its inputs is on its way. After a failure, `retry` means exactly the tasks that have run before and wait to
// run again. Valid until the replay moves.
class ShownStates {
public:
    ShownStates(const Scenario& scenario, const Replay& replay);

    [[nodiscard]] const std::vector<TaskStatus>& replayed() const { return replay_->tasks(); }
    [[nodiscard]] TaskState of(TaskId task) const {
        const TaskStatus& status = replayed()[task.index()];
        if (hasFailures_ && status.state == TaskState::retry && status.attempts == 0) return TaskState::waiting;
        if (hasFailures_ && status.attempts > 0 && (status.state == TaskState::ready || status.state == TaskState::transfer))
            return TaskState::retry;
        return status.state == TaskState::transfer && waitsForCore(task) ? TaskState::ready : status.state;
    }
    // By TaskState.
    [[nodiscard]] std::array<std::size_t, kTaskStates> counts() const;

private:
    [[nodiscard]] bool waitsForCore(TaskId task) const;

    const Scenario* scenario_;
    const Replay* replay_;
    bool hasFailures_;
    mutable std::vector<std::pair<DataId, NodeId>> arriving_;  // sorted; filled for the first task that needs it
};

}  // namespace loom
