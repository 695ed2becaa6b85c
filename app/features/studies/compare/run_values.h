// What the page Compare measures of a run. All of it may be called from any thread.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/features/studies/rank_metric.h"
#include "sim/session/session.h"

namespace loom {

struct RunValues {
    Result<MeasureValue> value;
    std::size_t unfinished = 0;         // tasks that were dropped or killed
    RankMetric spread{};                // the mean of the quantity that has the percentiles
    std::vector<double> percentiles{};  // 0 to 100, over the jobs; empty unless the work is a queue
};
RunValues runValuesOf(const Run& run, const std::string& metric);

// Simulates the file, which shares with `like` what is the same. An Error if the run does not finish or lacks the metric.
Result<MeasureValue> simulatedValue(ScenarioFile file, const Scenario& like, const std::string& metric, RunControl& control);

}  // namespace loom
