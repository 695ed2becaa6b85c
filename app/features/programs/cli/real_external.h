// The command `real` with --exec.
#pragma once

#include <string>

#include "app/cli/commands.h"

namespace loom::cli {

// Returns the exit status. `logFolder` may be empty.
int realExternal(const RealOptions& options, const std::string& command, const std::string& logFolder);

}  // namespace loom::cli
