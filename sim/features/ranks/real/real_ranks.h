// A program of ranks or a training job, done for real, beside its formula and its simulation on this machine.
#pragma once

#include "sim/real/same_job.h"

namespace loom {

// The scenario has passed checkRanksRunForReal(). Measures the machine, simulates, runs, verifies and records; a job that the
// simulation does not get through is refused. With `options.processes` all of them call it, and only rank 0 gets more than an
// empty result.
Result<SameJob> measureRanks(const Scenario& scenario, RunControl& control, const SameJobOptions& options);

}  // namespace loom
