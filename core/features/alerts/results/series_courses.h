// The values of an expression through a finished run or a recording, for charts, tables and files.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "core/base/progress.h"
#include "core/features/alerts/results/recorded_series.h"
#include "core/features/alerts/scenario/alert_plan.h"
#include "core/results/trace/run.h"

namespace loom {

// One series, sampled at the steps at which it exists.
struct SampledSeries {
    promql::Labels labels;
    std::vector<promql::Sample> samples = {};
};

struct SamplingRequest {
    Time step = {};               // zero: the plan's scrape interval
    std::optional<Time> at = {};  // if set, sample only at this time
    std::size_t maxSamples = 20'000'000;
    const Progress* progress = nullptr;  // may cancel it
};

// The selector of all series.
promql::Expression everySeries();

// The matching series, in the order of their first samples. Fails where the run kept too few records, or there are too many
// samples.
Result<std::vector<SampledSeries>> coursesOf(const Run& run, const AlertPlan& plan, const promql::Expression& expression,
                                             const SamplingRequest& request = {});
// Series that the plan derives are there if the recording was analysed under it.
Result<std::vector<SampledSeries>> coursesOf(RecordedSeries& recorded, const AlertPlan& plan,
                                             const promql::Expression& expression, const SamplingRequest& request = {});

// What stands beside the simulated series of `query`, which may be empty: the same query over the recording, or where that lacks
// its series, all of the recording, which then is taken to be the query's answer.
Result<std::vector<SampledSeries>> coursesBeside(RecordedSeries& recorded, const AlertPlan& plan, std::string_view query,
                                                 const SamplingRequest& request = {});

// A simulated series beside a recorded one, at the times of the recorded samples.
struct SeriesPair {
    const SampledSeries *simulated, *recorded;
    std::size_t samples = 0;
    double simulatedMean = 0, recordedMean = 0;
    double meanDifference = 0, largestDifference = 0;  // absolute
};
// Two belong together if they are the only ones, or if the recorded one has each label of the simulated one with its value, or
// not at all; `instance`, without its port, stands for `node`. A simulated sample holds for `step`.
std::vector<SeriesPair> pairSeries(std::span<const SampledSeries> simulated, std::span<const SampledSeries> recorded, Time step);

}  // namespace loom
