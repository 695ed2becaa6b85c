// Training as the work of real ranks.
#pragma once

#include <memory>

#include "sim/features/ranks/real/rank_work.h"

namespace loom {

class DataParallelPlan;

// Refuses what real ranks cannot do.
Result<std::unique_ptr<RankWork>> trainingWork(const DataParallelPlan& plan);

}  // namespace loom
