// The command `real` with --exec.
#pragma once

#include <optional>

#include "app/cli/commands.h"

namespace loom::cli {

void addExternalOptions(CLI::App& command);
// Returns the exit status, or nothing without --exec.
std::optional<int> realExternal(const RealOptions& options, const CLI::App& parsed);

}  // namespace loom::cli
