// Real ranks that train a small model.
#pragma once

#include <memory>

#include "core/features/training/data_parallel/data_parallel_plan.h"
#include "core/features/training/learning/learner.h"
#include "sim/features/ranks/real/rank_work.h"

namespace loom {

// Both refer to all they are given. Their outcome is the packed weights that the rank ends with; a client of the server has none.

// Under ddp. It logs a mark at the end of each step.
std::unique_ptr<RankPart> replicaPart(const DataParallelPlan& plan, const Learner& learner, const Collective& allReduce,
                                      LoggedRank& rank);

// Under parameter-server, whose one shard is the last rank. That logs a send for each pull, and a mark for each update that names
// the worker whose gradient it was, or was the last.
std::unique_ptr<RankPart> serverOrClientPart(const DataParallelPlan& plan, const Learner& learner, LoggedRank& rank);

// What a worker takes in its step.
[[nodiscard]] inline SampleRange samplesOfWorker(const DataParallelPlan& plan, std::uint32_t worker, std::uint64_t step) {
    return shareOf(batchOf(step, plan.batch()), worker, plan.workers());
}

}  // namespace loom
