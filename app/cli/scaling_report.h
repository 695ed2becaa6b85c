// What an autoscaler did in a run and why, and what became of spot nodes.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "core/trace/run.h"

namespace loom::cli {

// Sets the keys "autoscaler", with every step, and "spot", where the scenario has them.
void addScalingJson(nlohmann::ordered_json& json, const Run& run);
// A summary and the first steps, or all, with an empty line before them. Nothing without an autoscaler or spot nodes.
void printScaling(const Run& run, bool everyStep);

// `autoscalers RULE --use LIST`; returns the exit status.
int adviseReplicas(const std::string& rule, const std::string& use, bool json);

}  // namespace loom::cli
