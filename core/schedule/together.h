// Plans for graphs with tasks that begin in one instant (TaskTerms::together).
#pragma once

#include <span>
#include <vector>

#include "core/schedule/scheduler.h"

namespace loom {

// Schedulers place one task after another, so a plan first knows nothing of such groups. This makes it anew: every task on its
// node at the earliest, in the order of the starts planned, and the tasks of a group at the first moment at which all of them
// fit, on other nodes where theirs have no room for all. Groups that never fit are left out, with what depends on them. Appends
// to `out`; `log` may be null.
void beginTogether(const View& view, std::span<const Placement> plan, DecisionLog* log, std::vector<Placement>& out);

}  // namespace loom
