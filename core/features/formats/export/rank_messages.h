// The messages of a run of ranks, as arrows between the bars of their attempts.
#pragma once

#include <cstdint>
#include <vector>

#include "core/results/trace/run.h"
#include "core/results/trace/timeline.h"
#include "core/systems/system_flows.h"

namespace loom {

struct RankMessage : SystemFlow {
    std::uint32_t fromBar = 0, toBar = 0;
};

// The messages that have arrived, also on the node that they left, in the order of their end. Empty unless the run is of ranks.
std::vector<RankMessage> rankMessages(const Run& run, const std::vector<Bar>& bars);

}  // namespace loom
