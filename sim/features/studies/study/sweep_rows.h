// The rows of sweeps: computed, and what they lack.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "sim/features/studies/sweep/sweep.h"
#include "sim/session/caller.h"

namespace loom {

// As sweep(). What was listed in an option is not the file's fault.
Result<std::vector<SweepResult>> sweepFor(const Caller& caller, std::span<const SweepPlan> plans, RunFarm& farm,
                                          Progress& progress);

// "platform.nodes=4, heft, unshared"
std::string pointText(const SweepRow& row);

struct SweptCase {
    std::string name;  // empty if there is only one case
    const SweepPlan* plan = nullptr;
    const SweepResult* result = nullptr;
};

// Null where the row has none of that name.
const SweptMeasure* sweptMeasure(const SweepRow& row, const std::string& name);
// The reason, for each metric that was asked for and that no row has.
std::vector<std::string> lackingMeasures(const std::vector<SweptCase>& cases);

}  // namespace loom
