// When a failure plan has healed.
#pragma once

#include "core/scenario/failures/failure_plan.h"

namespace loom {

// A time after which no fault stops a process or loses a message, and the messages delayed until then have arrived. Zero without
// such faults; never() if they recur, last for ever, or have times that the plan alone does not give.
Time endOfFaults(const FailurePlan& plan, std::size_t nodes);

}  // namespace loom
