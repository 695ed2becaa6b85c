// The changes of policy that are tried beside a purchase.
#pragma once

#include <vector>

#include "sim/features/planning/search/search.h"

namespace loom {

// Gives the result the changes of policy that meet the goals on fewer nodes than its answer has. It tries those that the causes
// of the recorded waiting suggest, and else another order of the queue. None for a question about anything but the size of a
// log's cluster, and after a cancel.
Status findPolicyChanges(PlanResult& result, RunCache& cache, Progress& progress);

}  // namespace loom
