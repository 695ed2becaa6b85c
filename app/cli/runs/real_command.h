// `clusterloom real --command`: the user's own command on a sample of its inputs, or on all of them.
#pragma once

#include "app/cli/commands.h"

namespace loom::cli {

void addCommandOptions(CLI::App& command, RealOptions& options);
// Whether one of those options is given.
bool asksForCommand(const RealOptions& options);
// Returns the exit status.
int realCommand(const RealOptions& options);

// Checks --keep-as before the run, which may take long. Only a scenario may be replaced.
Status checkKeepAs(const RealOptions& options, const ScenarioFile& file);

}  // namespace loom::cli
