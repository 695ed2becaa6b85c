// `clusterloom lesson` and the commands below it.
#pragma once

#include <CLI/CLI.hpp>

namespace loom::cli {

// `status` gets the exit status when the command has run.
void addLessonCommand(CLI::App& app, int& status);

}  // namespace loom::cli
