#include "core/features/planning/service_level.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/extension/core_feature.h"
#include "core/model/cost/task_origins.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/systems/system.h"

namespace loom {

namespace {

constexpr std::size_t kLeastArrivingJobs = 20;  // with fewer, the 95th percentile is the longest wait

// The tasks without a successor. Each ends a job or a request.
struct ExitTasks {
    std::vector<TaskId> tasks;
    std::size_t withDeadline = 0;

    explicit ExitTasks(const TaskGraph& graph) {
        for (std::size_t t = 0; t < graph.taskCount(); ++t) {
            const TaskId task(t);
            if (!graph.successors(task).empty()) continue;
            withDeadline += graph.deadline(task) > 0 ? 1 : 0;
            tasks.push_back(task);
        }
    }
};

// The mean gap between two arrivals of one source, times the mean number of them. Each device is a source, and all other work is
// one. The last arrival of all would be that of the slowest device, and understate the rate.
double arrivalPeriodOf(const Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    const TaskOrigins origins(graph, *scenario.platform);
    const ExitTasks exits(graph);
    std::map<NodeId, std::pair<double, double>> spans;  // by source: its first and its last release
    for (const TaskId task : exits.tasks) {
        const double release = graph.release(task);
        auto& [first, last] =
            spans.try_emplace(origins.endsRequest(task) ? origins.pin(task) : NodeId::none(), release, release).first->second;
        first = std::min(first, release);
        last = std::max(last, release);
    }
    double sum = 0;
    for (const auto& [source, span] : spans) sum += span.second - span.first;
    const auto arrivals = static_cast<double>(exits.tasks.size()), sources = static_cast<double>(spans.size());
    return arrivals > sources ? sum / (arrivals - sources) * arrivals / sources : 0;
}

std::optional<RelativeGoal> goalOfJobQueue(const RunMeasures& today) {
    const Scenario& scenario = *today.run().scenario;
    const Result<MeasureValue> wait = today.value(kQueueWait);
    if (!wait) return std::nullopt;
    // Under an autoscaler more nodes need not shorten the waits.
    return RelativeGoal{kQueueWait, "p95(wait) < ", wait->value, scenario.file.autoscaling.rule ? 1.05 : 0.5,
                        std::min(60.0, today.metrics().makespan / 100)};
}

bool hasArrivingWork(const Scenario& scenario) { return scenario.work.kind == WorkKind::requests || isPlannedByWaits(scenario); }

std::optional<RelativeGoal> goalOfArrivingWork(const RunMeasures& today) {
    const Scenario& scenario = *today.run().scenario;
    if (scenario.work.kind != WorkKind::requests) return isPlannedByWaits(scenario) ? goalOfJobQueue(today) : std::nullopt;
    const char* metric = scenario.work.requestTime;
    const Result<MeasureValue> time = today.value(metric);
    if (!time) return std::nullopt;
    return RelativeGoal{metric, metric + std::string(" <= "), time->value};
}

Message missedDeadlinesIn(const RunMeasures& of) {
    const JobCounts& counts = of.counts();
    if (counts.missed == 0) return {};
    return Message("%1 of %2 %plural{deadline|deadlines}2 %plural{is|are}1 missed", {counts.missed, counts.withDeadline});
}

Message droppedTasksIn(const RunMeasures& of) {
    const TaskFates& fates = of.fates();
    return fates.dropped == 0 ? Message() : Message("%1 of %2 tasks %plural{is|are}1 dropped", {fates.dropped, fates.tasks});
}

Message systemOverloadIn(const RunMeasures& of) {
    const auto& system = of.run().scenario->system;
    return system != nullptr ? system->overload(of.run().systemFigures) : Message();
}

std::vector<ShortcomingRule> shortcomingRules() {
    std::vector<ShortcomingRule> general{
        {"missedDeadlines", missedDeadlinesIn}, {"dropped", droppedTasksIn}, {"", systemOverloadIn}};
    return collectItems(coreFeatures(), &CoreFeature::addShortcomings, std::move(general),
                        [](const ShortcomingRule& rule) { return rule.metric; });
}

}  // namespace

DefaultGoals defaultGoalsOf(const RunMeasures& today) {
    const Scenario& scenario = *today.run().scenario;
    if (scenario.system != nullptr && !scenario.system->defaultGoal.empty()) return {scenario.system->defaultGoal};
    const double makespan = today.metrics().makespan;
    const RelativeGoal relative = goalOfArrivingWork(today).value_or(RelativeGoal{.today = makespan > 0 ? makespan : 1});
    if (!scenario.graph->hasDeadlines()) {
        // A cluster that drops work has short waits.
        const bool drops = scenario.file.shedding != Shedding{} || scenario.file.retry.dropsFailed;
        return {drops ? "dropped <= " + std::to_string(scenario.graph->taskCount() / 100) : "", relative};
    }
    DefaultGoals goals{"missedDeadlines <= 1 %", relative, relative.metric};
    if (const ExitTasks exits(*scenario.graph); exits.withDeadline == exits.tasks.size()) goals.relative.reset();
    return goals;
}

bool isPlannedByWaits(const Scenario& scenario) {
    return scenario.work.kind == WorkKind::jobs && scenario.graph->taskCount() >= kLeastArrivingJobs;
}

std::optional<double> loadPeriodOf(const RunMeasures& measures) {
    const Scenario& scenario = *measures.run().scenario;
    double period = 0;
    if (scenario.system != nullptr && scenario.system->system->runsContinuously) {
        period = measures.metrics().makespan;
    } else if (hasArrivingWork(scenario)) {
        period = arrivalPeriodOf(scenario);
    }
    return period > 0 ? std::optional(period) : std::nullopt;
}

std::vector<Shortcoming> shortcomingsOf(const RunMeasures& measures) {
    std::vector<Shortcoming> found;
    for (const auto& [metric, find] : shortcomingRules())
        if (Message clause = find(measures); !clause.empty()) found.push_back({metric, std::move(clause)});
    return found;
}

RecordDetail detailForShortcomings(const Scenario& scenario) {
    const bool communicates = scenario.graph->dataCount() > 0 || scenario.population != nullptr || scenario.system != nullptr;
    return communicates ? RecordDetail::full : RecordDetail::tasks;
}

}  // namespace loom
