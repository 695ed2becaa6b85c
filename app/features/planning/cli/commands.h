#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declarePlan;

}  // namespace loom::cli
