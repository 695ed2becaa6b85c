// Joins "tomorrow", "on Tuesdays" and "in the afternoon" to the times of day that they belong to in a typed failure.
#pragma once

#include "core/base/wall_time.h"
#include "core/features/sentences/failure_mentions.h"

namespace loom {

// Removes each day and part of a day that has found its time. Returns whether a day was one of every week.
bool joinDaysToClocks(MentionedFailure& said, WallTime begins);

}  // namespace loom
