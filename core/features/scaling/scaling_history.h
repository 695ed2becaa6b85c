// The steps of a run's autoscaler, and what they and the reclaims of spot nodes cost in attempts.
#pragma once

#include <cstddef>
#include <vector>

#include "core/features/scaling/scale_step.h"
#include "core/model/record/trace.h"

namespace loom {

struct ScalingHistory {
    std::vector<ScaleStep> steps;
    std::size_t ordered = 0, reclaimed = 0;         // number of nodes ordered
    std::size_t evicted = 0, cutOffByReclaims = 0;  // running attempts that were cut off to free a node
};

ScalingHistory scalingHistoryOf(const Trace& trace);

}  // namespace loom
