// What is said while a plan is still at work.
#pragma once

#include "sim/features/planning/search/search.h"

namespace loom {

// What the causes of the recorded waits, which may be null, or else the formulas say before anything has run. Empty if the first
// run is quick or no formula applies.
Message firstEstimateOf(const Scenario& scenario, const WaitSplit* waits);

// The answer of preliminaryResultOf(), which says that it is preliminary.
Message preliminarySentence(const PlanResult& result);

}  // namespace loom
