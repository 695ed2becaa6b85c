// The warnings on the answer of a plan for a cluster: what it assumes, leaves out or has not tried.
#pragma once

#include "sim/features/planning/search/search.h"

namespace loom {

// Machine-readable output includes these notes.
Messages notesOnAnswer(const PlanResult& result);
// Whether one of those notes belongs beside the answer itself.
bool mayChangeDecision(const Message& note, const PlanResult& result);

}  // namespace loom
