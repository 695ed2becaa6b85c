// Random scenarios whose work has every shape: tasks of several parts, places, gangs, save points, second attempts, graphs that
// grow, several graphs, processes that take cores, schedulers on nodes.
#pragma once

#include <cstdint>

#include "core/scenario/scenario.h"

namespace loom::test {

// Every run of it can end, unless nodes fail faster than work gets done. What the scenario's checks refuse is drawn again.
Result<ScenarioPtr> randomShapes(std::uint64_t seed);

}  // namespace loom::test
