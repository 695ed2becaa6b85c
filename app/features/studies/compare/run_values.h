// What the page Compare measures of a run. All of it may be called from any thread.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/features/studies/rank_metric.h"
#include "sim/session/session.h"

namespace loom {

// The metrics that the lists of the page offer for the work.
std::vector<std::string> offeredMetrics(const Scenario& scenario);

// One for each metric that was asked for. It is an Error if the run does not finish or lacks the metric.
using MetricValues = std::vector<Result<MeasureValue>>;

struct RunValues {
    MetricValues values;
    std::size_t unfinished = 0;  // tasks that were dropped or killed
    bool isClairvoyant = false;
    bool isBroken = false;              // it missed the deadline or the budget
    RankMetric spread{};                // the quantity of the first metric, which has the percentiles
    std::vector<double> percentiles{};  // 0 to 100, over the jobs or requests; empty for other work
};
RunValues runValuesOf(const Run& run, const std::vector<std::string>& metrics);

// Whether the work is one queue of jobs, whose load follows from their times of arrival.
bool hasScalableArrivals(const Scenario& scenario);
// Simulates the file, which shares with `like` what is the same. The jobs arrive `arrivalFactor` times as fast.
// Sets only `values` and `isBroken`.
RunValues simulatedValues(ScenarioFile file, const Scenario& like, const std::vector<std::string>& metrics, RunControl& control,
                          double arrivalFactor = 1);

}  // namespace loom
