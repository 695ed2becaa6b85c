// The schedulers behind the registry, one maker each; makeScheduler() in scheduler.h is the way in.
#pragma once

#include <memory>

#include "core/schedule/planning/priority_order.h"
#include "core/schedule/scheduler.h"
#include "core/schedule/planning/slot_timeline.h"

namespace loom {

using SchedulerPtr = std::unique_ptr<Scheduler>;

SchedulerPtr makeFifo(bool blocking);
SchedulerPtr makeList(bool blocking);
SchedulerPtr makeRoundRobin();
SchedulerPtr makeRandom();
SchedulerPtr makeFastestNode();
SchedulerPtr makeHeft(Averaging averaging, Fill fill);
SchedulerPtr makeHlfet();
SchedulerPtr makeSdbats();

}  // namespace loom
