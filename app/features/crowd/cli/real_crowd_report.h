// What `real` and `answers` do with a crowd: its model runs for real, its people are simulated.
#pragma once

#include <optional>

#include "app/cli/commands.h"
#include "core/results/trace/run.h"

namespace loom::cli {

// Both give the command's exit status, or nothing for a scenario without a crowd.
std::optional<int> answersOfCrowd(const RunOptions& options, const Run& simulated);
std::optional<int> realCrowd(const RealOptions& options, const ScenarioPtr& scenario);

}  // namespace loom::cli
