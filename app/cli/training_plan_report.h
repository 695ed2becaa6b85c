// A plan for training as text.
#pragma once

#include <string>

#include "sim/plan/training/training_check.h"
#include "sim/plan/training/training_plan.h"

namespace loom::cli {

// `command` simulates the answer. With `brief` the assumptions are left out.
void printTrainingPlan(const TrainingPlan& plan, const std::string& command, bool brief);
void printTrainingCheck(const TrainingPlan& plan, const TrainingCheck& check);

}  // namespace loom::cli
