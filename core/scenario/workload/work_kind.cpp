#include "core/scenario/workload/work_kind.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/model/graph/graph_measures.h"
#include "core/scenario/scenario.h"
#include "core/systems/system.h"

namespace loom {

namespace {

// Equal release times would only delay the start of the run.
bool hasUnequalReleases(const TaskGraph& graph) {
    const std::span<const double> releases = graph.releases();
    return statesReleases(graph) && ranges::any_of(releases, [&](double release) { return release != releases.front(); });
}

// The number of tasks that no other one needs.
std::size_t endsOf(const TaskGraph& graph) {
    std::size_t ends = 0;
    for (std::size_t task = 0; task < graph.taskCount(); ++task) ends += graph.successors(TaskId(task)).empty() ? 1 : 0;
    return ends;
}

bool hasMostlyDeadlines(const TaskGraph& graph) {
    std::size_t deadlines = 0;
    for (std::size_t task = 0; graph.hasDeadlines() && task < graph.taskCount(); ++task)
        deadlines += graph.deadline(TaskId(task)) > 0 ? 1 : 0;
    return deadlines > 1 && 2 * deadlines >= endsOf(graph);
}

// A service's tail latency, missed deadlines, the slowdown or response time of arriving jobs, or else the makespan.
std::string mainMetricOf(const Scenario& scenario) {
    constexpr double kShortJob = 10;  // s; the bounded slowdown of shorter jobs hides their waits
    if (scenario.system != nullptr)
        for (const std::string& figure : scenario.system->keyFigures)
            if (figure.starts_with("p99")) return "system." + figure;
    const TaskGraph& graph = *scenario.graph;
    if (hasMostlyDeadlines(graph)) return "missedDeadlines";
    if (scenario.work.kind != WorkKind::jobs) return "makespan";
    double seconds = 0, speed = 0;
    for (std::size_t node = 0; node < scenario.platform->nodeCount(); ++node)
        speed = std::max(speed, scenario.platform->node(NodeId(node)).speed);
    for (std::size_t task = 0; task < graph.taskCount(); ++task)
        seconds +=
            graph.runtimes(TaskId(task)).empty() ? graph.work(TaskId(task)) / speed : referenceSeconds(graph, TaskId(task));
    return seconds > kShortJob * static_cast<double>(graph.taskCount()) ? "meanBoundedSlowdown" : "meanResponse";
}

}  // namespace

void classifyWork(Scenario& scenario) {
    const TaskGraph& graph = *scenario.graph;
    Work& work = scenario.work = {};
    // One run of a pipeline is a workflow, although its tasks name the pipeline as their user.
    if (graph.taskCount() > 0 && !scenario.report.isOfOneRun()) {
        work.arrives = hasUnequalReleases(graph);
        work.hasOneEnd = work.arrives && graph.edgeCount() + 1 >= graph.taskCount() && endsOf(graph) == 1;
        work.hasOwners = graph.userCount() > 0 || graph.queueCount() > 0 || graph.estimate(TaskId(0)) > 0;
    }
    if (scenario.system != nullptr)
        work.kind = WorkKind::system;
    else if (work.arrives && 2 * graph.edgeCount() < graph.taskCount())
        work.kind = WorkKind::jobs;
    work.metric = mainMetricOf(scenario);
}

bool statesReleases(const TaskGraph& graph) {
    const std::span<const double> releases = graph.releases();
    const std::span<const Addition> additions = graph.additions();
    auto next = additions.begin();
    for (std::size_t t = 0; t < releases.size(); ++t) {
        if (next != additions.end() && t == next->firstTask.index() + next->tasks) ++next;
        if (releases[t] > (next != additions.end() && next->has(TaskId(t)) ? next->at : 0)) return true;
    }
    return false;
}

}  // namespace loom
