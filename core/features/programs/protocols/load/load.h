// Background load: processes that compute at regular times, on cores that tasks cannot have meanwhile.
#pragma once

#include "core/model/process/program.h"

namespace loom {

Program loadProgram();

}  // namespace loom
