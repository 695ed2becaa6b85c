// The critical chain of a run of ranks. All attempts last from start to end, so it goes through their phases: from a rank that
// waits to the one that it waits for, and along the messages.
#pragma once

#include <vector>

#include "core/results/trace/critical_chain.h"

namespace loom {

// A step is a stay on one rank, with the message that led there. Reused steps are divided as the chain is in their sample.
std::vector<ChainStep> rankChain(const Run& run);

}  // namespace loom
