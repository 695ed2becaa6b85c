// What a store could have done for a run.
#pragma once

#include <vector>

#include "sim/analysis/remedy/remedies.h"
#include "sim/analysis/remedy/run_symptoms.h"

namespace loom {

void addPlacementRemedies(const Scenario& scenario, std::vector<Remedy>& remedies);
void addReplicaRemedies(const Scenario& scenario, const RunSymptoms& seen, std::vector<Remedy>& remedies);

}  // namespace loom
