// The summary of a plan for a model server.
#pragma once

#include "sim/features/planning/words/first_answers.h"
#include "sim/features/planning/words/plan_summary.h"
#include "sim/features/serving/plan/sizing.h"

namespace loom {

Message firstEstimateOf(const SizingQuestion& question, const SizingOption& option);
// A point's source is its index in `neighbours`; the options follow those.
PlanSummary summaryOf(const Sizing& sizing);
// The goal that the chart shows: the one that the answer comes closest to missing.
std::size_t chartedGoal(const Sizing& sizing);

}  // namespace loom
