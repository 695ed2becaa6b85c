// `clusterloom lesson print` and `lesson export`.
#pragma once

#include <CLI/CLI.hpp>

namespace loom::cli {

void addLessonPageCommands(CLI::App& lesson, int& status);

}  // namespace loom::cli
