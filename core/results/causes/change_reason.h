// Why a run ends earlier or later than its baseline, or why it does not.
#pragma once

#include <string>

#include "core/results/causes/cause.h"

namespace loom {

struct ChangeReason {
    Message sentence{};  // empty if the runs give no reason
    bool isAboutRounds = false;
    GapCause cause{};  // if it lies in the run, and not in its baseline
};

// Compares two complete simulated runs by a metric that causeOfGap() takes. The sentence states what the traces show, whichever
// input was changed. Thread-safe.
ChangeReason changeReasonOf(const Run& run, const Run& baseline, const std::string& metric);

}  // namespace loom
