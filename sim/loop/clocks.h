// The computer's clocks, to measure and limit what work costs.
#pragma once

#include <chrono>

#include "core/base/os/thread_clock.h"

namespace loom {

// The seconds since an arbitrary moment; never goes back.
inline double steadySeconds() {
    return std::chrono::duration<double>(std::chrono::steady_clock::now().time_since_epoch()).count();
}

}  // namespace loom
