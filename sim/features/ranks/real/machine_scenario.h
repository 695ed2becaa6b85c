// The scenario that a real run of ranks really has: the same job, on this machine as it was measured.
#pragma once

#include "sim/features/ranks/real/rank_findings.h"
#include "sim/real/real_scenario.h"

namespace loom {

class DataParallelPlan;
class MpiPlan;

// The two kinds of plan that real ranks can carry out. At most one pointer is set; it refers to the scenario's plan.
struct RealRankPlan {
    explicit RealRankPlan(const Scenario& scenario);
    const MpiPlan* program;
    const DataParallelPlan* training;
};

// Whether its system is one whose ranks can be real: mpi, ddp or parameter-server, with a job that they can do.
Status checkRanksRunForReal(const Scenario& scenario);

// Each rank is a one-core node on a star whose links cost what `costs` say. Of the scenario it keeps the workload, the seed, the
// speed of a core, and those parameters of the system that real ranks obey. Training is cut to one in `oneIn` of its steps.
// `processes` may be null.
Result<RealScenario> machineScenario(const Scenario& scenario, const ProcessGroup* processes, const MachineCosts& costs = {},
                                     std::uint32_t oneIn = 1);

}  // namespace loom
