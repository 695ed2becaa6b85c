// `measures`: the names by which lessons and JSON output call the figures of a run.
#pragma once

#include <string>

namespace loom::cli {

// `name` empty: all of them. Returns the exit status.
int listMeasures(const std::string& name, bool json);

}  // namespace loom::cli
