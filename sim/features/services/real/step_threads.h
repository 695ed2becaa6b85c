// The world of a real service: every step of a request takes a thread, which sleeps or computes.
#pragma once

#include "sim/real/kernels/kernel.h"
#include "sim/session/session.h"

namespace loom {

// Plays the run, whose plan is on threads, and fills its trace. A step that computes runs the task 0 of `inference`, or spins
// for its time if that is null.
Status playOnStepThreads(Run& run, const Kernel* inference, std::uint32_t threads, RunControl& control);

}  // namespace loom
