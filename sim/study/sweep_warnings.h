// Where a sweep answers another question than it seems to.
#pragma once

#include "sim/study/caller.h"
#include "sim/sweep/sweep.h"

namespace loom {

bool isCoresAxis(const Axis& axis);
// For the fewest cores of the axis. What is wrong with a value is left to the sweep.
void warnOfNarrowNodes(const ScenarioFile& base, const Axis& axis, const Caller& caller);
// Names the options that the scenario's key "plan" amounts to, but for those that are given.
void warnOfSavedQuestion(const SweepPlan& plan, bool schedulerGiven, const Caller& caller);
// Where random failures without repair were asked for by `cluster.mttf`, or a run with them has failed.
void warnOfNodesThatStayDown(const SweepPlan& plan, const SweepResult& result, const Caller& caller);

}  // namespace loom
