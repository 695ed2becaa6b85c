// What a scenario has beyond one fixed graph of tasks that each run once, on any one node, under a scheduler that takes no time.
#pragma once

#include <cstddef>

#include "core/scenario/scenario.h"

namespace loom {

struct ShapesInUse {
    // Numbers of tasks with such terms; `places` is `on` or `near`.
    std::size_t parts = 0, wholeNodes = 0, places = 0, apart = 0, together = 0, saves = 0;
    bool workloads = false;
    bool additions = false;  // also workloads that are submitted later
    bool secondAttempts = false;
    bool copies = false;  // tasks are replicated
    bool checksums = false;
    bool limitedAttempts = false;  // timeouts, shedding, or tasks that are dropped
    bool hostedScheduler = false;  // whether the scheduler runs on a node or has delays
    bool programCores = false;     // processes compete with tasks for cores

    [[nodiscard]] bool any() const { return *this != ShapesInUse(); }
    friend bool operator==(const ShapesInUse&, const ShapesInUse&) = default;
};

// Skips the tasks if none has constraints.
ShapesInUse shapesInUse(const Scenario& scenario);

// What a new plan of the waiting tasks of one of the scenario's graphs cannot take into account; empty if there is nothing.
Message obstacleToReplanning(const TaskGraph& graph, const Scenario& scenario);

// Whether a failure, a profile or the autoscaler can take a node down.
bool nodesMayGoDown(const Scenario& scenario);

bool takesCores(const Population& population);

}  // namespace loom
