// The command `formulas` with the name of one formula and its numbers.
#pragma once

#include <optional>

#include "app/cli/commands.h"

namespace loom::cli {

void addLawNumbers(CLI::App& command);
// Returns the exit status, or nothing where the input is a scenario.
std::optional<int> printNamedLaw(const RunOptions& options);

}  // namespace loom::cli
