// Opens a list of edges as a workload.
#pragma once

#include <string>

#include "core/scenario/scenario.h"

namespace loom {

// The scenario with the file at `path` as the graph of a vertex job; null if it is none.
ScenarioPtr resolveAsGraph(const ScenarioFile& opened, const std::string& path);

}  // namespace loom
