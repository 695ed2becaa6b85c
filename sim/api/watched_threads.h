// A user's Watcher on work that has threads of its own.
#pragma once

#include <atomic>
#include <functional>
#include <optional>
#include <type_traits>

#include "sim/api/watching.h"

namespace clusterloom {

// What the work tells its watcher, from any thread.
struct WatchedWork {
    loom::Progress progress;
    std::atomic<const char*> step{"simulating"};  // a literal
};

// Does `work` on another thread and returns as soon as it has ended; without a watcher, on this one. An Error where the watcher
// has stopped it or it has thrown.
std::optional<Error> awaitWatched(const Watcher& watcher, const std::function<void(WatchedWork&)>& work);

// The same for work that returns a Result.
template <class Work, class Made = std::invoke_result_t<Work, WatchedWork&>>
Made watchThreads(const Watcher& watcher, Work&& work) {
    Made made = stoppedError();
    if (const std::optional<Error> error = awaitWatched(watcher, [&](WatchedWork& watched) { made = work(watched); }))
        return *error;
    return made;
}

}  // namespace clusterloom
