#include "app/features/studies/compare/run_values.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/features/schedulers/rented/deadline_report.h"
#include "core/model/graph/graph_builder.h"
#include "core/results/bill/bill.h"
#include "core/results/causes/task_schedule.h"
#include "sim/features/studies/study/rivals.h"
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

MetricValues finiteValuesOf(const RunMeasures& measures, const std::vector<std::string>& metrics) {
    MetricValues values;
    for (const std::string& metric : metrics) values.push_back(finiteValueOf(measures, metric));
    return values;
}

Result<ScenarioPtr> withFasterArrivals(const Scenario& scenario, double factor) {
    const double first = std::ranges::min(scenario.graph->releases());
    Result<TaskGraph> graph = withChangedTasks(
        *scenario.graph, [&](TaskId, TaskAttributes& task) { task.release = first + (task.release - first) / factor; });
    if (!graph) return graph.error();
    return ScenarioPtr(withGraph(scenario, std::move(*graph)));
}

// Sets `spread` to their quantity.
std::vector<double> valuesOfJobs(const Run& run, const std::string& metric, RankMetric& spread) {
    if (!run.scenario->work.isQueue()) {
        RequestLatencies requests = requestLatenciesOf(run, metric);
        spread.title = Message("%1 by percentile", {requests.quantity});
        return std::move(requests.values);
    }
    const std::optional<TaskStatistic> statistic = parseTaskStatistic(metric);
    const JobValues jobs = jobValuesOf(*run.scenario->graph, taskScheduleOf(run), statistic ? metric : "meanResponse");
    spread = RankMetric(jobs.metric);
    spread.title = Message("%select{Wait|Response time|Slowdown|Slowdown}1 by percentile",
                           {static_cast<int>(statistic ? statistic->quantity : TaskQuantity::response)});
    std::vector<double> values;
    for (const auto& [job, value] : jobs.values)
        if (statistic || run.scenario->graph->successors(job).empty())
            values.push_back(value);  // a request ends with its last task
    std::ranges::sort(values);
    return values;
}

}  // namespace

std::vector<std::string> offeredMetrics(const Scenario& scenario) {
    std::vector<std::string> names = keyMeasures(scenario), distinct{scenario.work.metric};
    if (scenario.work.isQueue()) names.insert(names.end(), {"meanWait", "p95(wait)", "meanResponse", "p99Response"});
    if (isBilled(scenario)) names.insert(names.end(), {"cost", "energy"});
    names.insert(names.end(), {kMakespanMetric, "utilisation", "bytesMoved"});
    for (const std::string& name : names)
        if (ranges::count(distinct, name) == 0) distinct.push_back(name);
    return distinct;
}

RunValues runValuesOf(const Run& run, const std::vector<std::string>& metrics) {
    const RunMeasures measures(run);
    RunValues found{finiteValuesOf(measures, metrics)};
    if (!run.scenario->system)
        found.unfinished = measures.metrics().tasks - measures.metrics().committed + measures.counts().killed;
    found.isClairvoyant = !run.scenario->system && run.scenario->graph->taskCount() > 0 &&
                          isClairvoyant(*run.scenario, run.scenario->file.scheduler);
    found.isBroken = breaksConstraints(measures);
    if (run.detail == RecordDetail::none) return found;
    const std::vector<double> values = valuesOfJobs(run, metrics.front(), found.spread);
    for (std::size_t percent = 0; percent <= 100 && !values.empty(); ++percent)
        found.percentiles.push_back(values[percent * (values.size() - 1) / 100]);
    return found;
}

// The feature that makes requests has also planned with their times.
bool hasScalableArrivals(const Scenario& scenario) { return scenario.work.kind == WorkKind::jobs && scenario.members.empty(); }

RunValues simulatedValues(ScenarioFile file, const Scenario& like, const std::vector<std::string>& metrics, RunControl& control,
                          double arrivalFactor) {
    const auto lacking = [&](const Error& error) { return RunValues{MetricValues(metrics.size(), error)}; };
    Result<ScenarioPtr> scenario = resolveScenario(std::move(file), like);
    if (scenario && arrivalFactor != 1) scenario = withFasterArrivals(**scenario, arrivalFactor);
    if (!scenario) return lacking(scenario.error());
    RecordDetail detail = metrics.size() > 1 ? RecordDetail::full : detailToMeasure(**scenario, metrics.front());
    if (hasConstraints(**scenario)) detail = std::min(detail, detailToMeasure(**scenario, kConstraintsMetric));
    const Result<MeasuredRun> run = simulateMeasured(*scenario, control, detail, baselineFor(metrics));
    if (!run) return lacking(run.error());
    if (!run->run->complete()) return lacking(failure(run->run->failure));
    return {.values = finiteValuesOf(run->measures, metrics), .isBroken = breaksConstraints(run->measures)};
}

}  // namespace loom
