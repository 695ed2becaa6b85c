// A user's Watcher on work that the calling thread does itself.
#pragma once

#include <chrono>
#include <string_view>

#include "core/base/progress.h"
#include "include/clusterloom/progress.h"
#include "include/clusterloom/result.h"

namespace clusterloom {

inline constexpr std::chrono::milliseconds kWatchingPeriod{50};

inline Error stoppedError() { return {{}, {}, "the work was stopped"}; }

// `watcher` and `step` must outlive the work.
inline void watchHere(loom::Progress& progress, const Watcher& watcher, std::string_view step) {
    using Clock = std::chrono::steady_clock;
    if (!watcher) return;
    progress.whenPolled([&progress, &watcher, step, due = Clock::now() + kWatchingPeriod]() mutable {
        if (Clock::now() < due) return;
        const bool goesOn = watcher({step, progress.done(), progress.total()});
        due = goesOn ? Clock::now() + kWatchingPeriod : Clock::time_point::max();
        if (!goesOn) progress.cancel();
    });
}

}  // namespace clusterloom
