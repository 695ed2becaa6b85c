// Asks a run why a task was where it was: the decisions are made again and listened to.
#pragma once

#include "core/results/trace/explain/task_reasons.h"
#include "sim/session/session.h"

namespace loom {

// Explains a task of an existing run, as far as its trace goes. It repeats as much of the run as the decisions need. Thread-safe.
Result<TaskReasons> explainTask(const Run& run, TaskId task, RunControl& control);

// Simulates the scenario and explains the task on the way.
struct ExplainedRun {
    RunPtr run;
    TaskReasons reasons;
};
Result<ExplainedRun> explainScenario(const ScenarioPtr& scenario, TaskId task, RunControl& control);

}  // namespace loom
