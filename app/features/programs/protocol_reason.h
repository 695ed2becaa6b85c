// Why the run of a protocol differs from its baseline: a role that fell vacant, or messages that were lost, added or delayed.
#pragma once

#include "core/results/trace/run.h"

namespace loom {

// Implements Feature::explainChange.
Message explainChangedProtocol(const Run& run, const Run& baseline);

}  // namespace loom
