// `clusterloom plan` for a job that people label.
#pragma once

#include "app/features/planning/cli/plan_command.h"

namespace loom::cli {

CommandPlanner labellingCommandPlanner();

}  // namespace loom::cli
