// The solution of an exercise on Paxos in words, and what such an exercise cannot state.
#pragma once

#include "core/features/programs/exercise/exercise_kinds.h"

namespace loom {

ExerciseConclusion concludePaxos(const Exercise& exercise, const OrderedRun& run);
Message objectToPaxos(const Exercise& exercise, const OrderedRun& run, const OrderedEvent& event);

}  // namespace loom
