// The goals of a model server, by the names that benchmarks use.
#pragma once

#include <string>
#include <string_view>

#include "sim/features/planning/subject/goal.h"

namespace loom {

inline constexpr const char* kFailedRequestsMeasure = "system.failedRequests";
inline constexpr const char* kSloAttainmentMeasure = "system.sloAttainment";

// "p99(ttft) < 1 s", "meanTpot < 30 ms", "sloAttainment >= 99 %"; a latency without a statistic is its 99th percentile. Refuses a
// goal that more replicas would not bring nearer.
Result<PlanGoal> parseServingGoal(std::string_view text, bool hasTokens);

// "p99 time to first token"; for a rate or the makespan, the metric's name.
Message servingMeasurePhrase(const PlanMeasure& measure);

}  // namespace loom
