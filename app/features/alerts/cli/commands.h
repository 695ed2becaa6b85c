#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declareAlerts;

}  // namespace loom::cli
