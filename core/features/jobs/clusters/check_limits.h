// Finds limits and GPU types that a scenario states and that cannot take effect.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// Adds warnings, and refuses accounts whose parents form a cycle.
Status checkJobLimits(Scenario& scenario);

}  // namespace loom
