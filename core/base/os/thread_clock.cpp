#include "core/base/os/thread_clock.h"

#include <pthread.h>

#include <ctime>

#include "core/base/os/linux.h"

namespace loom {

namespace {

double secondsOfClock(std::intptr_t clock) {
    timespec now{};
    ::clock_gettime(static_cast<clockid_t>(clock), &now);
    return static_cast<double>(now.tv_sec) + static_cast<double>(now.tv_nsec) * 1e-9;
}

clockid_t clockOfThisThread() {
    clockid_t clock = CLOCK_MONOTONIC;
#if LOOM_LINUX
    ::pthread_getcpuclockid(::pthread_self(), &clock);
#endif
    return clock;
}

}  // namespace

double threadSeconds() { return secondsOfClock(CLOCK_THREAD_CPUTIME_ID); }

ThreadClock::ThreadClock() : clock_(clockOfThisThread()), begin_(secondsOfClock(clock_)) {}

double ThreadClock::seconds() const { return secondsOfClock(clock_) - begin_; }

}  // namespace loom
