// Limits how often long work writes a checkpoint. The command line uses this too, so it needs no Qt.
#pragma once

#include <algorithm>
#include <chrono>
#include <utility>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

// Calls `save` when forced; else at most once a second, and for at most a tenth of the time.
inline Function<Status(bool forced)> pacedCheckpoint(Function<Status()> save) {
    using Clock = std::chrono::steady_clock;
    return [save = std::move(save), due = Clock::time_point()](bool forced) mutable -> Status {
        const Clock::time_point begun = Clock::now();
        if (!forced && begun < due) return Done{};
        Status saved = save();
        due = begun + std::max<Clock::duration>(std::chrono::seconds(1), 10 * (Clock::now() - begun));
        return saved;
    };
}

}  // namespace loom
