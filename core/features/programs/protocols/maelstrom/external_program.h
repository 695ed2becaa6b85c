// The place of an external program in a scenario. It has no parameter for the command, so that no file can name one. Its
// processes only fail the run with an explanation; sim/features/programs/external replaces them for the length of one real run.
#pragma once

#include "core/model/process/program.h"

namespace loom {

inline constexpr const char* kExternalProgram = "external";

Program externalProgram();

}  // namespace loom
