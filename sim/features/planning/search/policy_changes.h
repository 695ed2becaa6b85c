// The changes of policy that are tried beside a purchase.
#pragma once

#include <vector>

#include "sim/features/planning/search/search.h"

namespace loom {

// The changes of policy that meet the goals on fewer nodes than the answer has. It tries those that the causes of the recorded
// waiting suggest. Empty for a question about anything but the size of a log's cluster, and after a cancel.
Result<std::vector<PolicyChange>> findPolicyChanges(const PlanResult& result, RunCache& cache, Progress& progress);

}  // namespace loom
