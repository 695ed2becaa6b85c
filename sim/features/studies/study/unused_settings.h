// A setting that has no effect in a scenario may have one under the schedulers, networks or values that a study tries.
#pragma once

#include "sim/features/studies/sweep/sweep.h"
#include "sim/session/caller.h"

namespace loom {

// A caller that puts warnings of settings without effect into `held`, and passes on the others. It refers to both arguments.
Caller holdingUnusedSettings(const Caller& caller, Messages& held);
// Reports those of `held` that apply to every point of the plan. A large grid is sampled.
void warnOfSettingsUnusedThroughout(Messages held, const SweepPlan& plan, const Caller& caller);

}  // namespace loom
