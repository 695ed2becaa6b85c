// The summary of a plan for a cluster.
#pragma once

#include "sim/features/planning/verdict/assumptions.h"
#include "sim/features/planning/words/plan_summary.h"
#include "sim/features/planning/words/sentence.h"

namespace loom {

// A point's source is its index in `outcomes`; the changes of policy follow those. `tried` is a further size of the answer's
// configuration, whose source comes last.
PlanSummary summaryOf(const PlanResult& result, const std::optional<PlanLimit>& limit = {}, const SettingNames& names = {},
                      const PlanOutcome* tried = nullptr);

}  // namespace loom
