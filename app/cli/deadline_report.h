// `sweep --deadline`: how often each point is in time, and what a run costs.
#pragma once

#include "sim/study/sweep_study.h"

namespace loom::cli {

void printDeadlineRows(const SweepPlan& plan, const SweepResult& result, const DeadlineTerms& terms);

}  // namespace loom::cli
