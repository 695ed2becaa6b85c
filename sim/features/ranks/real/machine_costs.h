// Measuring what messages cost between real ranks.
#pragma once

#include <algorithm>
#include <vector>

#include "core/base/statistics.h"
#include "sim/features/ranks/real/rank_findings.h"
#include "sim/loop/clocks.h"
#include "sim/parallel/processes/process_group.h"

namespace loom {

// The median of what `timed` returns, of at least 5 calls and as many more, up to 201, as fit in 50 ms. One call before them
// warms the caches.
template <class Timed>
double medianOfTrials(Timed timed) {
    timed();
    std::vector<double> seconds;
    for (const double end = steadySeconds() + 0.05; seconds.size() < 5 || (seconds.size() < 201 && steadySeconds() < end);)
        seconds.push_back(timed());
    return upperMedian(seconds);
}

// Ping-pong between the first and the last rank, with empty messages and with `bytes`, while the others sleep. One line through
// all sizes would miss the caches, so `bytes` should be what the job sends. All ranks call it; the result is for rank 0.
MachineCosts measureMessages(ProcessGroup& group, double bytes);

}  // namespace loom
