// The first line of `clusterloom run`.
#pragma once

#include "core/results/measures/measures.h"

namespace loom::cli {

// Simulates again where the workload's dependencies are assumed, for the other end of the range.
Message answerOfRun(const RunMeasures& measures);

}  // namespace loom::cli
