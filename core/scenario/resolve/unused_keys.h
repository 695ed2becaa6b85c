// Keys that a scenario states, but that have no effect without another setting.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// The scenario must be resolved in full. Such warnings that it inherited from a similar scenario are renewed.
void warnOfUnusedKeys(Scenario& scenario);
void warnOfUnusedClusterKeys(Scenario& scenario);
// Warns where "disks.encryption" meets no disk that is read or written.
void warnOfUnusedCipher(Scenario& scenario);

// Adds the warning, or removes an inherited one.
void warnIfUnused(Scenario& scenario, bool isUnused, const Message& warning);
// The same for a key that has no effect without `needed`.
void warnIfUnused(Scenario& scenario, bool isUnused, const char* key, const char* needed);

}  // namespace loom
