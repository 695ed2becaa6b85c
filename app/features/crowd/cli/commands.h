#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declareLabels, declareFrontier, declareAnswer;

}  // namespace loom::cli
