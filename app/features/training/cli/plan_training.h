// `clusterloom plan` for training a transformer.
#pragma once

#include "app/features/planning/cli/plan_command.h"

namespace loom::cli {

CommandPlanner trainingCommandPlanner();

}  // namespace loom::cli
