// The race of a question's configurations: runs go to those that could still become the answer.
#pragma once

#include "sim/features/planning/search/search.h"

namespace loom {

// As searchPlan(), but the question stays as it is, apart from its sizes. The cache must be open for it.
Status raceCells(const PlanQuestion& question, RunCache& cache, Progress& progress,
                 const Function<void(const PlanResult&)>& publish);

}  // namespace loom
