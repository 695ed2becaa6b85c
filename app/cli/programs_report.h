// What a run's programs came to, beside what the formulas say.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "core/trace/run.h"

namespace loom::cli {

// An object a program; empty without programs.
nlohmann::ordered_json programsJson(const Run& run);
void printPrograms(const Run& run);
// The formulas alone, without a run.
void printProgramLaws(const Scenario& scenario);

}  // namespace loom::cli
