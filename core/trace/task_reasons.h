// Why a task of a run was where it was at any moment: every decision about it, by whom and when, and what happened in between.
#pragma once

#include <memory>
#include <vector>

#include "core/trace/task_account.h"

namespace loom {

struct MadeDecision {
    Decision decision;
    Time at = Time::zero();  // in the time of the run; a plan is made at zero
    bool recovery = false;   // by the coordinator's rule for plans whose nodes are lost, not by the scheduler
};

struct TaskReasons {
    std::vector<MadeDecision> decisions;  // in the order they were made; empty for a real run, which cannot be asked
    std::vector<TaskStep> steps;          // in the order of time

    // The decision by which the task is where it is at `now`, or will be where it has been nowhere yet; null while it has lost
    // its place and nobody has given it another, before it is added, and where nobody was asked.
    [[nodiscard]] const MadeDecision* inForce(Time now) const;
};

using TaskReasonsPtr = std::shared_ptr<const TaskReasons>;

}  // namespace loom
