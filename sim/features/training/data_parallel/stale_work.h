// A parameter server that applies each gradient as it comes: asynchronous, or stale-synchronous (Ho et al., NIPS 2013).
#pragma once

#include <memory>

#include "sim/features/ranks/gang/gang.h"

namespace loom {

// Workers take steps until the servers have applied all updates of the job, so a fast one takes more of them. Each is a team of
// its own. The runtime and the gang must outlive it.
std::unique_ptr<GangWork> makeStaleWork(SystemRuntime& runtime, Gang& gang);

}  // namespace loom
