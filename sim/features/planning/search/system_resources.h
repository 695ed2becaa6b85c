// The search among the resources that limit a system beside its nodes.
#pragma once

#include "sim/features/planning/search/outcome.h"

namespace loom {

// The question with the least resources at which enough nodes meet its goals. It stays as it is if nodes alone can meet them,
// if no resources can, and if it varies anything but a range of sizes.
Result<PlanQuestion> withEnoughResources(PlanQuestion question, RunCache& cache, Progress& progress);

}  // namespace loom
