// What simulate() checks before a run, without the run.
#pragma once

#include "core/base/result.h"
#include "core/scenario/scenario.h"

namespace loom {

// The schedulers can be opened, and go with the autoscaler.
Status checkRunCanBegin(const Scenario& scenario);

}  // namespace loom
