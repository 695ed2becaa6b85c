// What decides the time of an option: its terms, and the assumptions behind it.
#pragma once

#include <vector>

#include "sim/features/training/plan/training_plan.h"

namespace loom {

// Both are sorted as the members of TrainingPlan are.
std::vector<TrainingShare> trainingSharesOf(const TrainingOption& option);
std::vector<TrainingSensitivity> trainingSensitivitiesOf(const TrainingQuestion& question, const TrainingOption& option);

}  // namespace loom
