// Keys that a scenario states, but that have no effect without another setting.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// The scenario must be resolved in full. Such warnings that it inherited from a similar scenario are renewed.
void warnOfUnusedKeys(Scenario& scenario);

}  // namespace loom
