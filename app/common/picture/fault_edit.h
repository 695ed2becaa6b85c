// Puts a requested fault into a failure plan.
#pragma once

#include "app/common/picture/fault_request.h"

namespace loom {

struct FaultEdit {
    std::optional<FailurePlan> plan{};  // empty if the request is refused; `text` then says why
    Message text{};                     // "n2 crashes"
    Time at{};                          // the run is unchanged before this time
};

// `run` was made from `plan`, and lasts until `end`. A repair, a pause and a partition take a tenth of that; a slow node computes
// four times slower. A task that is done at the request's time is hit in the attempt that finished it.
FaultEdit faultEditOf(const FaultRequest& request, const Run& run, FailurePlan plan, Time end);

}  // namespace loom
