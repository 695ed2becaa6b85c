// What a protocol does differently than in the baseline, and what happened to its messages.
#pragma once

#include "core/results/trace/run.h"

namespace loom {

// Implements Feature::explainChange.
Message explainChangedProtocol(const Run& run, const Run& baseline);

}  // namespace loom
