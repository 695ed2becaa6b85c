// The scenario that a real run of ranks really has: the same job, on this machine as it was measured.
#pragma once

#include "core/model/platform/reference_speed.h"
#include "sim/features/ranks/real/rank_findings.h"
#include "sim/features/ranks/real/rank_work.h"
#include "sim/real/real_scenario.h"

namespace loom {

// A scenario while its job is fitted to this machine.
struct MachineFit {
    const ProcessGroup* processes;  // may be null
    MachineCosts costs;
    std::uint32_t oneIn;
    ScenarioFile file = {};
    Messages leftOut = {};
    double speed = kReferenceSpeed;  // of a core; at this one, times that were measured here hold as they are
};

// A kind of job that real ranks can carry out.
struct RealRankJob {
    // Sets the system and the workload of the file. Returns the number of ranks.
    Result<std::uint32_t> (*fit)(const Scenario& given, MachineFit& machine);
    // Refuses what real ranks cannot do. `memory` is the B that each rank may take.
    Result<std::unique_ptr<RankWork>> (*work)(const SystemPlan& fitted, double memory, std::uint32_t oneIn);
};

// The parameters that real ranks obey. `size` is the one that says how many ranks there are.
Spec obeyedPartOf(const Spec& system, std::string_view size, Messages& leftOut);
// B/s, as the value of a parameter.
std::string measuredRate(double secondsPerByte);

// Each rank is a one-core node on a star whose links cost what `costs` say. Of the scenario it keeps the workload, the seed, the
// speed of a core, and those parameters of the system that real ranks obey. Training is cut to one in `oneIn` of its steps.
// `processes` may be null.
Result<RealScenario> machineScenario(const RealRankJob& kind, const Scenario& scenario, const ProcessGroup* processes,
                                     const MachineCosts& costs = {}, std::uint32_t oneIn = 1);

}  // namespace loom
