// Why a run ends earlier or later than its baseline, or why it does not.
#pragma once

#include <string>

#include "core/base/function.h"
#include "core/base/message.h"
#include "core/results/trace/run.h"

namespace loom {

struct ChangeReason {
    Message sentence{};  // empty if the runs give no reason
    bool isAboutRounds = false;
};

// Formats seconds with enough digits to tell them from `other`.
using SecondsFormat = Function<std::string(double seconds, double other)>;

// Compares the critical paths (limiting_path.h) of two complete simulated runs. The sentence states what the traces show,
// whichever input was changed. Tasks are matched by name. Thread-safe.
ChangeReason changeReasonOf(const Run& run, const Run& baseline, const SecondsFormat& format);

}  // namespace loom
