// Checks for code that assembles a Scenario without resolving a file.
#pragma once

#include <string>

#include "core/scenario/scenario.h"

namespace loom {

// Whether its failures name nodes and links that exist, and some node can run each task.
Status checkScenario(const Scenario& scenario);
// Whether some node can run each task.
Status checkTasks(const TaskGraph& graph, const Platform& platform);

// Whether the platform has a node of this name; the error names `place` in the file and the nearest name.
Status checkNodeName(const std::string& name, const Platform& platform, const std::string& place);

// Checks that the schedulers' hosts exist and that the workloads' settings are compatible.
Status checkWorkloads(const Scenario& scenario);

}  // namespace loom
