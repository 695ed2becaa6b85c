// The same work on several threads.
#pragma once

#include <cstddef>
#include <exception>

#include "core/base/function.h"
#include "core/base/progress.h"
#include "core/base/result.h"

namespace loom {

// The number of threads to use. `threads` = 0: one per core. Never more than `runs`.
std::size_t threadsFor(unsigned threads, std::size_t runs);

// Calls `work` once on each of threadsFor() threads and waits for all.
Status runOnThreads(unsigned threads, std::size_t runs, const Function<void()>& work);

// Simulates one run after another on one thread. False: the run was cut short, and has no result.
using RunSimulator = Function<bool(std::size_t)>;

// Each thread makes a simulator and takes runs from the front, until none is left or `progress` is cancelled, to which it adds
// those with a result. An Error only when memory or threads run out.
Status simulateOnThreads(unsigned threads, std::size_t runs, const Function<RunSimulator()>& simulator, Progress& progress);

Error outOfResources(const std::exception& problem);

}  // namespace loom
