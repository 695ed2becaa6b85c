// Why a run took as long as it did: the chain of attempts from its last commit back to its start.
#pragma once

#include <cstdint>
#include <vector>

#include "core/results/trace/run.h"

namespace loom {

// What an attempt waited for last.
enum class ChainCause : std::uint8_t {
    start,  // nothing: the chain begins here
    input,  // an input, or the end of the task before it
    core,   // the lane it ran on
    added,  // its addition, which came when the step before had ended or, in the first step, at its time
    retry,  // the loss that made it necessary; the step before is the last attempt that was lost then
};

struct ChainStep {
    TaskId task;
    NodeId node;
    Time begin, end;
    ChainCause cause = ChainCause::start;
    Time gap;  // between the end of the step before and its own begin: transfer, queueing, repair
    Time moving = Time::zero();      // of the gap: its inputs were on their way
    Time recovering = Time::zero();  // of the gap: since the loss, or while its node was down
    Time restoring = Time::zero();   // of the attempt: until it had read a saved state
    Time useful = Time::zero();      // of the attempt: work that was kept, and is not counted as done again
    // Of the attempt, under a system: it read, fetched or wrote; it was started, or waited for others.
    Time movingWithin = Time::zero(), waitingWithin = Time::zero();
    Time moved = Time::zero();  // the moment at which `moving` ended; 0 if nothing moved
};

// From the first attempt to the last; each waited for the one before it. Where an input and the lane came free at the same
// time, the input counts. Empty when nothing was committed. Of a run without transfers recorded, inputs count from the commit.
// An attempt that began before its last input was made counts from then on.
std::vector<ChainStep> criticalChain(const Run& run);
// The same through inputs alone. The wait for a lane is then in the gap of the step that waited.
std::vector<ChainStep> dependencyChain(const Run& run);

}  // namespace loom
