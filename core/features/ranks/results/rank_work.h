// What ranks have computed. A rank holds its cores from start to end, so the length of its attempts says nothing about that.
#pragma once

#include "core/results/trace/metrics/metrics.h"

namespace loom {

// Sets the busy and wasted core time and the utilisations that follow from them, of metrics whose makespan is known. Busy is
// the time in phases of work that no stop has undone, with reused steps. The bytes moved are all that ranks have sent each
// other, also on one node and in reused steps.
void countWorkOfRanks(const Run& run, Metrics& metrics);

}  // namespace loom
