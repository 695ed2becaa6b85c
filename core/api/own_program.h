// Runs a NodeProgram of the library's user as a program of the engine.
#pragma once

#include "core/include/clusterloom/program.h"
#include "core/model/process/program.h"

namespace clusterloom {

// `declared` must have a script.
std::shared_ptr<const loom::Program> programFrom(const loom::Program& declared, const ProgramMaker& make);

}  // namespace clusterloom
