// The time that tasks need because the nodes hold only so many of them at once.
#pragma once

#include <cstdint>

#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"

namespace loom {

struct ResourceBound {
    double seconds = 0;
    std::uint32_t resource = 0;  // what runs out: 0 for cores, 1 for memory, 2 for devices
};

// A lower bound on the makespan, from the cores, memory and devices of each kind of node. It is 0 unless a task needs memory
// or a device, and where tasks share cores.
ResourceBound resourceBound(const TaskGraph& graph, const Platform& platform);

}  // namespace loom
