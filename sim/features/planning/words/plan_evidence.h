// What a plan says beside its answer: the range, and what that rests on.
#pragma once

#include <string>
#include <vector>

#include "core/io/report/evidence.h"
#include "sim/features/planning/search/search.h"

namespace loom {

// The sentences after the answer: which nodes to add, and the ranges of the goals' metrics and of the size.
Messages rangeSentences(const PlanResult& result);

// What the answer rests on. This resolves the answer's scenario.
Evidence evidenceOf(const PlanResult& result);

// Empty unless jobs that never started waited far longer than they do in the simulation.
Message unexplainedBacklogSentence(const PlanSubject& subject);

}  // namespace loom
