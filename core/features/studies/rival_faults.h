// Whether the rivals of a comparison meet the same failures. A system's parameters can inject faults that no other system has.
#pragma once

#include <vector>

#include "core/scenario/scenario.h"

namespace loom {

// Removes the faults from the parameters of all systems unless all have the same.
void removeUnequalFaults(std::vector<Spec>& systems);
// For a comparison in which no rival has the faults of the scenario's system. Empty if it has none, or a rival has them.
Message omittedFaultsSentence(const ScenarioFile& scenario, const std::vector<const ScenarioFile*>& rivals);
// Opens the verdict of a comparison. Empty if all rivals meet the same failures.
Message unequalFailuresSentence(const std::vector<const ScenarioFile*>& rivals);

}  // namespace loom
