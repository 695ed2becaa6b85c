// The solution of an exercise on Raft in words, its default terms, and what such an exercise cannot state.
#pragma once

#include "core/features/programs/exercise/exercise_kinds.h"

namespace loom {

// An entry proves that a majority has reached its term. If too few servers have, those without a stated term begin in it.
void assumeRaftTerms(Exercise& exercise);
ExerciseConclusion concludeRaft(const Exercise& exercise, const OrderedRun& run);
Message objectToRaft(const Exercise& exercise, const OrderedRun& run, const OrderedEvent& event);

}  // namespace loom
