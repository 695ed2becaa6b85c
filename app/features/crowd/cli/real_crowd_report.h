// What `real` and `answers` do with a crowd: its model runs for real, its people are simulated.
#pragma once

#include "app/cli/commands.h"
#include "core/results/trace/run.h"

namespace loom::cli {

// Both give the command's exit status.
int answersOfCrowd(const RunOptions& options, const Run& simulated);
int realCrowd(const RealOptions& options, const ScenarioPtr& scenario);

}  // namespace loom::cli
