// How far the steps of real engines lie from the simulated ones.
#pragma once

#include "core/base/message.h"
#include "core/features/serving/model/step_time.h"

namespace loom {

// Factors on the time of every step, as the parameter `slowdown` takes them; fastest <= 1 <= slowest.
struct StepRange {
    double fastest = 1, slowest = 1;
    Message basis = {};  // sentences that state the range and what it rests on
};

StepRange stepRangeBetween(double fastest, double slowest, const Message& reason);
// The range without a calibration.
StepRange stepRangeOf(const StepTime& step);

}  // namespace loom
