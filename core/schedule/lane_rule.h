// Which lane a planned task takes. Planners and the coordinator share this rule, so that a run keeps the times of its plan.
#pragma once

#include <cstdint>
#include <span>

#include "core/base/time.h"

namespace loom {

// The lowest lane that is free by `start`, else the one that is free soonest. `freeAt` is not empty.
inline std::uint32_t plannedLane(std::span<const Time> freeAt, Time start) {
    std::uint32_t best = 0;
    for (std::uint32_t lane = 1; freeAt[best] > start && lane < freeAt.size(); ++lane)
        if (freeAt[lane] < freeAt[best]) best = lane;
    return best;
}

}  // namespace loom
