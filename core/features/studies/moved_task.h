// A schedule that a user has changed by hand.
#pragma once

#include <memory>

#include "core/base/function.h"
#include "core/results/measures/measures.h"
#include "core/scenario/operations/saved_questions.h"
#include "core/schedule/scheduler.h"

namespace loom {

// Makes a scheduler for each run; called from any thread.
using SchedulerMaker = Function<Result<std::unique_ptr<Scheduler>>(const Spec&)>;

// The plan behind a complete run, in which one task is moved to a node. It goes before the tasks whose middle lies after `time`,
// but stays behind its predecessors. `earlier` names the scheduler, and the tasks that were moved before.
ManualSchedule withMovedTask(const Run& run, const ManualSchedule& earlier, TaskId task, NodeId node, Time time);

// Makes a static scheduler of it. A task that it lacks comes last. That one, and one that cannot run on its node, goes where it
// finishes first.
SchedulerMaker schedulerOf(const ManualSchedule& manual);

// After a crash, a plan's tasks go to the nodes that are up. This makes the moved tasks of a drawn workflow wait for their own.
void pinMovedTasks(ScenarioFile& file, const ManualSchedule& manual);

// What became of the moved tasks in a complete run of the schedule.
Message outcomeOfMoves(const Run& run, const ManualSchedule& manual);

}  // namespace loom
