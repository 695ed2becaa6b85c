// A setting that has no effect in a scenario may have one under the schedulers, networks or values that a study tries.
#pragma once

#include "core/base/function.h"
#include "sim/features/studies/sweep/sweep.h"
#include "sim/session/caller.h"

namespace loom {

// A caller that puts warnings of settings without effect into `held`, and passes on the others. It refers to both arguments.
Caller holdingUnusedSettings(const Caller& caller, Messages& held);
// `warnings` without those of unused settings that one of the study's scenarios lacks. Many points are sampled. A warning may
// stand behind the name of its file.
Messages withoutUsedSettings(Messages warnings, std::size_t points, const Function<Result<ScenarioPtr>(std::size_t)>& scenarioAt);
// Reports those of `held` that apply to every point of the plan.
void warnOfSettingsUnusedThroughout(Messages held, const SweepPlan& plan, const Caller& caller);

}  // namespace loom
