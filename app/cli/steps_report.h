// The steps from formula to simulation to real run, as a table and as JSON.
#pragma once

#include <optional>

#include <nlohmann/json_fwd.hpp>

#include "core/prediction/three_answers.h"

namespace loom::cli {

// Without answers nothing is printed, and the JSON is null.
void printSteps(const std::optional<ThreeAnswers>& answers, const char* heading);
nlohmann::ordered_json stepsJson(const std::optional<ThreeAnswers>& answers);

}  // namespace loom::cli
