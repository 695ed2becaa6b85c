#include "app/features/studies/compare/run_values.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/studies/task_schedule.h"
#include "sim/session/measured_run.h"

namespace loom {

namespace {

Result<MeasureValue> finiteValueOf(const RunMeasures& measures, const std::string& metric) {
    Result<MeasureValue> value = measures.value(metric);
    if (value && !std::isfinite(value->value)) return failure("%1 is not finite", {metric});
    // A run of programs commits no task.
    if (value && metric == kMakespanMetric && value->value == 0) value->value = measures.run().trace->end().seconds();
    return value;
}

}  // namespace

RunValues runValuesOf(const Run& run, const std::string& metric) {
    const RunMeasures measures(run);
    RunValues found{finiteValueOf(measures, metric)};
    if (!run.scenario->system)
        found.unfinished = measures.metrics().tasks - measures.metrics().committed + measures.counts().killed;
    if (!isQueueOfWork(*run.scenario) || run.detail == RecordDetail::none) return found;
    JobValues jobs = jobValuesOf(*run.scenario->graph, taskScheduleOf(run), parseTaskStatistic(metric) ? metric : "meanResponse");
    if (!parseTaskStatistic(metric))  // a request ends with its last task
        ranges::erase_if(jobs.values, [&](const auto& job) { return !run.scenario->graph->successors(job.first).empty(); });
    std::ranges::sort(jobs.values, {}, &std::pair<TaskId, double>::second);
    found.spread = RankMetric(jobs.metric);
    for (std::size_t percent = 0; percent <= 100 && !jobs.values.empty(); ++percent)
        found.percentiles.push_back(jobs.values[percent * (jobs.values.size() - 1) / 100].second);
    return found;
}

Result<MeasureValue> simulatedValue(ScenarioFile file, const Scenario& like, const std::string& metric, RunControl& control) {
    const Result<ScenarioPtr> scenario = resolveScenario(std::move(file), like);
    if (!scenario) return scenario.error();
    const Result<MeasuredRun> run =
        simulateMeasured(*scenario, control, detailToMeasure(**scenario, metric), baselineFor({metric}));
    if (!run) return run.error();
    return run->run->complete() ? finiteValueOf(run->measures, metric) : failure(run->run->failure);
}

}  // namespace loom
