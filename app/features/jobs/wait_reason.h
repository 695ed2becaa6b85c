// Why jobs wait longer or less than in the baseline.
#pragma once

#include "core/results/trace/run.h"

namespace loom {

// Implements Feature::explainChange.
Message explainChangedWaits(const Run& run, const Run& baseline);

}  // namespace loom
