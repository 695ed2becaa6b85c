// A seed draws a whole scenario: graph, platform, scheduler, network, trouble.
#pragma once

#include <cstdint>

#include "core/scenario/scenario.h"

namespace loom::test {

// At most 41 tasks on at most 6 nodes; every registered scheduler and network model; always resolvable.
ScenarioFile randomScenario(std::uint64_t seed);
// The same scenario with most of what makes it special taken away, so that few things come together: now and then nothing but
// equal cores and tasks, or one core, or tasks that a single one gathers.
ScenarioFile plainerScenario(std::uint64_t seed);

// The registry without the batch policies, which have a swarm of their own.
const std::vector<RegistryEntry>& swarmSchedulers();

}  // namespace loom::test
