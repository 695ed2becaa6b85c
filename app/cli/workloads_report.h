// Several workloads and additions, as a scenario states them and as they ran. Nothing is said where there are none.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "core/trace/run.h"

namespace loom::cli {

// Sets the keys "workloads" and "additions". `run` is of the scenario, or null.
void addWorkloadsJson(const Scenario& scenario, const Run* run, nlohmann::ordered_json& json);
// A table each, with an empty line before it.
void printWorkloads(const Scenario& scenario, const Run* run);

}  // namespace loom::cli
