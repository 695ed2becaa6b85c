// Why the requests of devices take more or less time or energy than in the baseline.
#pragma once

#include "core/results/trace/run.h"

namespace loom {

// Implements Feature::explainChange.
Message explainChangedRequests(const Run& run, const Run& baseline);

}  // namespace loom
