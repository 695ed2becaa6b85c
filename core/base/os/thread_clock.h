// The processor time of threads. Only the layers above core may read it.
#pragma once

#include <cstdint>

namespace loom {

// The processor seconds of the calling thread.
double threadSeconds();

// Measures the thread that made it, for any thread to read while that one lives. Where the system cannot tell one thread's
// processor time to another, it measures elapsed time.
class ThreadClock {
public:
    ThreadClock();
    // Since it was made.
    [[nodiscard]] double seconds() const;

private:
    std::intptr_t clock_;  // a clockid_t
    double begin_;
};

}  // namespace loom
