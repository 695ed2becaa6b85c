// `clusterloom plan` for a model server.
#pragma once

#include "app/features/planning/cli/plan_command.h"

namespace loom::cli {

CommandPlanner servingCommandPlanner();

}  // namespace loom::cli
