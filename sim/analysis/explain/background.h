// What exported pages say of a run and only further simulations can tell.
#pragma once

#include "core/base/message.h"
#include "core/base/progress.h"
#include "core/results/trace/run_background.h"

namespace loom {

// Repeats a run once to hear the decisions about all its tasks, and once without its crashes.
// Empty for a real or a cancelled run, for one that does not come out the same again, and once `progress` is cancelled. After
// 50 million candidates only decisions about tasks that run again are kept. Thread-safe.
RunBackground backgroundOf(const Run& run, const Progress& progress);

// The sentences with which the report of a run begins; most runs have none.
Messages answerOf(const Run& run);

}  // namespace loom
