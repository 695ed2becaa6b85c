// The judge: reads a finished trace and says what in it cannot have happened. It knows the graph, the platform and
// the semantics of contract 7.4, and nothing of how the engine works.
#pragma once

#include <vector>

#include "core/results/trace/checker/violation.h"
#include "core/results/trace/run.h"

namespace loom {

// The first `limit` violations, empty when the trace is sound. Rules: times never decrease; a task begins only when
// every input is on its node and every predecessor committed; no node above its lanes, memory or accelerators; lanes
// are exclusive; nothing runs on or is sent by a node that is down; each attempt begins once and ends once; a transfer
// starts where the data is; all parts of an attempt have their cores, memory and devices at once, whole nodes to themselves where they ask
// for them; a second attempt runs elsewhere, and all others stop when one commits; groups begin and fail together or stay apart; tasks run
// on the nodes and near the data they ask for; none is ready or placed before it is added, or placed while its scheduler is down; no
// workload is above its limit; a state is saved before it is read;
// where tasks share cores, an attempt commits when its shares add up to its work; a finished run
// committed every task; makespan at least both lower bounds (simulated runs); nothing happens after the time limit; the rules of
// features hold (added_rules.h). Of a run recorded as `tasks` the rules about data and transfers are left out; one recorded as
// `none` says nothing.
std::vector<Violation> checkTrace(const Run& run, std::size_t limit = 20);

}  // namespace loom
