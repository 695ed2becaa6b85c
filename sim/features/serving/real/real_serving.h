// A plain batched model, served by the simulation's own router and replicas on the wall clock. Each replica is a worker thread,
// and each request an image for the inference kernel. See RealSystem.
#pragma once

#include "sim/real/real_scenario.h"
#include "sim/real/same_job.h"

namespace loom {

Status checkServesForReal(const Scenario& scenario);
Result<RealScenario> servingOnThreads(const Scenario& scenario, const ProcessGroup* ranks);
Result<SameJob> measureServing(const Scenario& scenario, RunControl& control, const SameJobOptions& options);

}  // namespace loom
