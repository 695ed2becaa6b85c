// Restricted data on the timeline: the tasks that work on it, where it begins and ends, and the nodes that are closed to it.
#pragma once

#include <memory>

#include "app/views/timeline/attempt_style.h"

namespace loom {

// Null without privacy rules.
std::unique_ptr<AttemptStyle> makeRestrictedBars(const GanttModel& model);

}  // namespace loom
