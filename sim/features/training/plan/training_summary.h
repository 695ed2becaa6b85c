// The summary of a plan for training.
#pragma once

#include "sim/features/planning/words/plan_summary.h"
#include "sim/features/training/plan/training_plan.h"

namespace loom {

// The sizes of the chart, by which its points are numbered.
std::vector<TrainingOption> chartedSizes(const TrainingPlan& plan);
PlanSummary summaryOf(const TrainingPlan& plan);

}  // namespace loom
