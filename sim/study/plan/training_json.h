// A plan for training as JSON.
#pragma once

#include <optional>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "sim/plan/training/training_check.h"
#include "sim/plan/training/training_plan.h"

namespace loom {

// SI base units; costs in the currency.
nlohmann::ordered_json trainingPlanJson(const TrainingPlan& plan, const std::string& command,
                                        const std::optional<TrainingCheck>& check);
// One flat object for each option of the frontier.
nlohmann::ordered_json trainingFrontierJson(const TrainingPlan& plan);

}  // namespace loom
