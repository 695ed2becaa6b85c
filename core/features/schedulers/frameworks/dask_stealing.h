// A round of Dask's work stealing: distributed/stealing.py, balance().
#pragma once

#include <cstdint>

#include "core/base/function.h"
#include "core/features/schedulers/frameworks/dask_workers.h"
#include "core/features/schedulers/policies.h"

namespace loom {

inline constexpr int kDaskStealLevels = 15;

struct DaskStealRules {
    Function<bool(TaskId)> mayMove;  // it is worth asking for the task at all
    double shortest = 0.001;              // s; tasks that are believed to take no longer stay
    // A victim keeps a task for each thread, and idleness is judged anew after each move. distributed does neither.
    bool cautious = true;
    // The order among the tasks of one victim and level, which in distributed is that of a hash. Unset: as they were assigned.
    Function<std::uint64_t(TaskId)> rank = {};
};

struct DaskTheft {
    TaskId task;
    NodeId victim, thief;
    int level = 0;
    laws::StealTest test;
};

// Calls steal() for every task that is to move, in order; it must book the move with the workers.
void daskStealingRound(DaskWorkers& workers, const DaskStealRules& rules, const Function<void(const DaskTheft&)>& steal);
// Somebody has more than it has threads for. Whether somebody is idle is seen in the round itself, as in Dask.
bool daskMaySteal(DaskWorkers& workers);

}  // namespace loom
