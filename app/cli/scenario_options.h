// The options that name a scenario and change it, which most commands have.
#pragma once

#include <string>

#include "app/cli/common/arguments.h"
#include "app/cli/common/input.h"
#include "app/cli/common/kept_files.h"
#include "app/cli/usage.h"

namespace loom::cli {

inline constexpr const char* kSystemHelp = "in place of a scheduler, e.g. spark[version=3.5]; see 'clusterloom systems'";

void addInput(CLI::App& command, std::string& input);
// --workers, --nodes, --cores, --speedup and --setup, which are short for settings. A command that has an option of one of these
// names must declare it first, and so must --set.
void addSizeAndSpeed(CLI::App& command, Overrides& overrides);
// What every command that resolves a scenario can replace in it.
void addConditions(CLI::App& command, Overrides& overrides);
// addConditions(), --platform and --network.
void addSurroundings(CLI::App& command, Overrides& overrides);
// addSurroundings(), --scheduler and --system.
void addOverrides(CLI::App& command, Overrides& overrides);

// The options of keptFormats(), such as --save.
void addKeptFiles(CLI::App& command, KeptFiles& kept);

}  // namespace loom::cli
