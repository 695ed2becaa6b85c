// The command `replay`.
#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declareReplay;

}  // namespace loom::cli
