#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

DeclareCommand declareGenerate, declareConvert;

}  // namespace loom::cli
