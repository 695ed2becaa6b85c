// A program of ranks or a training job, done for real, beside its formula and its simulation on this machine.
#pragma once

#include "sim/features/ranks/real/machine_scenario.h"
#include "sim/real/same_job.h"
#include "sim/real/system_runs.h"

namespace loom {

// The scenario has passed RealSystem::check. Measures the machine, simulates, runs, verifies and records; a job that the
// simulation does not get through is refused. With `options.processes` all of them call it, and only rank 0 gets more than an
// empty result.
Result<SameJob> measureRanks(const RealRankJob& kind, const Scenario& scenario, RunControl& control,
                             const SameJobOptions& options);

template <const RealRankJob& kKind>
constexpr RealSystem onRealRanks(Status (*check)(const Scenario&)) {
    return {check, [](const Scenario& scenario, const ProcessGroup* ranks) { return machineScenario(kKind, scenario, ranks); },
            [](const Scenario& scenario, RunControl& control, const SameJobOptions& options) {
                return measureRanks(kKind, scenario, control, options);
            }};
}

}  // namespace loom
