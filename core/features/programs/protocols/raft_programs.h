// The rows of `raft` and `raft-client` for the registry.
#pragma once

#include "core/model/process/program.h"

namespace loom::raft {

Program serverProgram();
Program clientProgram();

}  // namespace loom::raft
