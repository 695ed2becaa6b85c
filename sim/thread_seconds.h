// Processor time of one thread: what it computed, however long it waited for a core.
#pragma once

#include <ctime>

namespace loom {

// s the thread with this processor clock has had so far.
inline double threadSecondsOf(clockid_t clock) {
    timespec now{};
    clock_gettime(clock, &now);
    return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) * 1e-9;
}

// The same of the calling thread.
inline double threadSeconds() { return threadSecondsOf(CLOCK_THREAD_CPUTIME_ID); }

}  // namespace loom
