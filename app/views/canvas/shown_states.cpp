#include "app/views/canvas/shown_states.h"

#include <algorithm>

#include "core/base/ranges.h"

namespace loom {

ShownStates::ShownStates(const Scenario& scenario, const Replay& replay)
    : scenario_(&scenario), replay_(&replay), hasFailures_(!scenario.file.failures.empty()) {}

// A system moves data in ways of its own, which name no task.
bool ShownStates::waitsForCore(TaskId task) const {
    const TaskStatus& status = replayed()[task.index()];
    if (status.lane != Record::kNone || scenario_->system) return false;
    if (arriving_.empty()) {
        for (const ActiveTransfer& transfer : replay_->transfers()) arriving_.emplace_back(transfer.data, transfer.to);
        std::sort(arriving_.begin(), arriving_.end());
    }
    return arriving_.empty() || ranges::none_of(scenario_->graph->inputs(task), [&](DataId data) {
               return std::binary_search(arriving_.begin(), arriving_.end(), std::pair(data, status.node));
           });
}

std::array<std::size_t, kTaskStates> ShownStates::counts() const {
    std::array<std::size_t, kTaskStates> all{};
    if (replay_->countOf(TaskState::transfer) == 0 && !hasFailures_)
        for (std::size_t state = 0; state < kTaskStates; ++state) all[state] = replay_->countOf(static_cast<TaskState>(state));
    else
        for (std::size_t task = 0; task < replayed().size(); ++task) ++all[static_cast<std::size_t>(of(TaskId(task)))];
    return all;
}

}  // namespace loom
