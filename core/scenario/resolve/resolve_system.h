// The job of a scenario that has a system, and the system's plan for it.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

class ImportCache;

// Sets the job and what importers report. `like` is null, or has a system and the same workload: its job is taken.
Status resolveJob(Scenario& scenario, const Scenario* like, ImportCache* imports);
// Sets system, graph and warnings of a scenario that has its job and platform. `like` is null, or has a system: its plan is taken
// if all that the plan was made from is the same.
Status resolveSystem(Scenario& scenario, const Scenario* like);

// Whether it has cuts or partitions, which mean little under some systems.
bool breaksNetwork(const FailurePlan& plan);

}  // namespace loom
