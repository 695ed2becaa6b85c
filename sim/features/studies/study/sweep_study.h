// A sweep, from what was asked to its plan.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/features/studies/sweep/deadline_figures.h"
#include "sim/features/studies/sweep/sweep.h"
#include "sim/session/caller.h"
#include "sim/session/overrides.h"

namespace loom {

// The options that sweeps and comparisons share.
struct GridRequest {
    Overrides overrides;
    std::vector<std::string> schedulers, networks;  // see spec_lists.h
    std::uint32_t repeat = 1;
    std::vector<std::string> measures;
};

// Plans the sweep. Without listed schedulers or networks it uses the scenario's, and without axes its question.
Result<SweepPlan> planSweep(ScenarioInput input, GridRequest request, std::vector<Axis> axes, const Caller& caller);

struct DeadlineTerms {
    double deadline = 0;            // s
    std::optional<double> price{};  // of a node for an hour
};

// Parses --deadline and --price as typed. Empty without a deadline.
Result<std::optional<DeadlineTerms>> readDeadlineTerms(const std::string& deadline, const std::string& price,
                                                       const Scenario& scenario, const Caller& caller);
DeadlineFigures deadlineFiguresOf(const SweepRow& row, const DeadlineTerms& terms);

bool isCoresAxis(const Axis& axis);
// Warns of tasks that are wider than the fewest cores or nodes on the axis. Invalid values are left to the sweep.
void warnOfNarrowNodes(const ScenarioFile& base, const Axis& axis, const Caller& caller);
// Warns of wrong calls in the listed scripts; those of the scenario's own are among its warnings.
void warnOfListedScripts(const SweepPlan& plan, const Caller& caller);
// Names the options that the scenario's key "plan" amounts to, but for those that are given.
void warnOfSavedQuestion(const SweepPlan& plan, bool schedulerGiven, const Caller& caller);
// Warns where the default cluster has followed the workload, where a budget cannot be applied, and where random failures without
// repair were asked for by `cluster.mttf`, or a run with them has failed.
void warnOfSweptSettings(const SweepPlan& plan, const SweepResult& result, const Caller& caller);

}  // namespace loom
