// Which systems are worth setting beside each other on a job.
#pragma once

#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

// Returns choices of app/text/scheduler_text.h, the file's own first: dataflow systems for a job of tasks, MPI libraries for a
// program of ranks, and training systems with their synchronisation modes for training.
std::vector<Spec> comparedSystems(const ScenarioFile& file);
// The choice without what it has in common with the file's system, for use as a name.
Spec briefSystemChoice(const Spec& choice, const ScenarioFile& file);

}  // namespace loom
