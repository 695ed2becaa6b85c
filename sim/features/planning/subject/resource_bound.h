// The time that tasks need because the nodes hold only so many of them at once.
#pragma once

#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"

namespace loom {

// A lower bound on the makespan in s, from the cores, memory and devices of each kind of node. It is 0 unless a task needs memory
// or a device, and where tasks share cores.
double resourceBound(const TaskGraph& graph, const Platform& platform);

}  // namespace loom
