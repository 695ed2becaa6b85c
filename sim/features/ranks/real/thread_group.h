// Ranks that are threads of this process.
#pragma once

#include <cstdint>

#include "core/base/function.h"
#include "core/base/result.h"
#include "sim/parallel/processes/process_group.h"

namespace loom {

// Calls `work` for each rank, for rank 0 on the calling thread, and returns when all have. The error is why the group was
// abandoned, which an exception also does.
Status runThreadGroup(std::uint32_t ranks, const Function<void(ProcessGroup&)>& work);

}  // namespace loom
