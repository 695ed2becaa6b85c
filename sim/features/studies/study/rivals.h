// The schedulers that suit a scenario's work.
#pragma once

#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

// For a task graph, those of the comma-separated list; for a queue, batch policies. These end jobs at their time limits as the
// scenario's own policy does, so that all do the same work.
std::vector<Spec> usualRivals(const Scenario& scenario, const char* ofTaskGraph);
// The usual ones first and the searches last. Large work gets no searches, and very large work only the usual ones.
std::vector<Spec> allRivals(const Scenario& scenario);
// Whether it tries many plans, which takes much longer than making one.
bool searchesPlans(const Spec& scheduler);
// Whether its decisions may depend on the seed.
bool mayDrawNumbers(const Spec& scheduler);

}  // namespace loom
