#include "sim/features/analysis/improvements.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/studies/tournament.h"
#include "core/io/text/text_escape.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/studies/study/rivals.h"

namespace loom {

namespace {

std::string speedupEntry(const std::string& tasks, double factor) {
    return "{\"tasks\":" + jsonText(tasks) + ",\"factor\":" + exactNumber(factor) + "}";
}

std::string requestEntry(const std::string& tasks, std::uint32_t cores, double memory) {
    return "{\"tasks\":" + jsonText(tasks) + ",\"cores\":" + std::to_string(cores) + ",\"memory\":" + exactNumber(memory) + "}";
}

// JSON holds each path once, so several entries are one setting of the whole list.
Setting listSetting(const char* path, const std::vector<std::string>& entries) {
    std::string list;
    for (const std::string& entry : entries) list += (list.empty() ? "" : ",") + entry;
    return {path, "[" + list + "]"};
}

Improvement smallerRequests(const RunAnalysis& analysis) {
    const Scenario& scenario = *analysis.run->scenario;
    std::vector<std::string> entries, steps;
    for (const RecordedUse& use : scenario.report.replay->uses) entries.push_back(requestEntry(use.kind, use.cores, use.memory));
    // The steps with most work come first.
    for (const StepTotal& step : analysis.loadSteps)
        if (ranges::count(scenario.report.replay->uses, scenario.graph->kindName(scenario.graph->kind(step.longest)),
                          &RecordedUse::kind) > 0)
            steps.push_back(step.name);
    const Message what("Request only the cores and memory used, in %1", {listOfSteps(steps)});
    for (const auto& [tasks, cores, memory] : scenario.file.taskChanges.requests)
        entries.push_back(requestEntry(tasks, cores, memory));
    // More tasks then run at once, and only several runs tell how that slows them.
    return {.what = what, .settings = {listSetting("requests", entries)}, .isBestCase = analysis.contention().cores == 0};
}

std::vector<Improvement> possibleChanges(const RunAnalysis& analysis) {
    constexpr std::size_t kFewTasks = 100;
    const Scenario& scenario = *analysis.run->scenario;
    const std::size_t triedSteps = scenario.graph->taskCount() <= kFewTasks ? 8 : 3;
    std::vector<Improvement> changes;
    const std::uint32_t own = analysis.own.workers, enough = analysis.enough ? analysis.enough->workers : UINT32_MAX;
    std::uint32_t more = std::min(2 * own, enough);
    // A size on the way may gain more, as where tasks slow each other or data moves.
    const auto goal = ranges::find(analysis.curve, more, &WorkerPoint::workers);
    double least = goal != analysis.curve.end() && goal->time < analysis.own.time ? goal->time : 0;
    for (const auto [low, high] = std::pair(std::min(own, more), std::max(own, more)); const WorkerPoint& point : analysis.curve)
        if (low < point.workers && point.workers < high && point.time < least)
            std::tie(more, least) = std::pair(point.workers, point.time);
    if (more != own) changes.push_back(changeOfWorkers({.workers = more, .settings = {analysis.settingOf(more)}}, analysis));
    if (scenario.system != nullptr || analysis.recordedWaits) return changes;
    // The step that has most work may help even if it is not on the path, whose tasks wait for it to free a core.
    std::vector<std::string> names;
    for (const auto& [steps, most] :
         {std::pair(&analysis.pathSteps, triedSteps), {&analysis.loadSteps, analysis.isOfLoad() ? triedSteps : 1}})
        for (const StepTotal& step : std::span(*steps).first(std::min(steps->size(), most)))
            if (ranges::count(names, step.name) == 0) names.push_back(step.name);
    const auto addOfStep = [&](const Text& pattern, const std::string& step, const Setting& setting) {
        changes.push_back({Message(pattern, {shortStepName(step)}), {setting}, step});
    };
    for (const std::string& name : names) {
        // "left" is a task, and also the kind of "left2".
        const TaskGraph& graph = *scenario.graph;
        bool hasNamesakes = false;
        for (std::size_t task = 0, count = graph.find(name) ? graph.taskCount() : 0; task < count; ++task)
            hasNamesakes |= graph.kindName(graph.kind(TaskId(task))) == name && graph.name(TaskId(task)) != name;
        addOfStep(hasNamesakes ? Text("Make all “%1” tasks twice as fast") : Text("Make %1 twice as fast"), name,
                  {"speedups.+", speedupEntry(name, 2)});
    }
    if (analysis.slowStep)
        changes.push_back({Message("Make the step '%1' twice as fast", {analysis.slowStep->name}),
                           {{"speedups.+", speedupEntry(analysis.slowStep->name, 2)}}});
    if (scenario.report.replay && !scenario.report.replay->uses.empty()) changes.push_back(smallerRequests(analysis));
    if (scenario.report.replay && scenario.report.replay->hasTests && !analysis.loadSteps.empty()) {
        const std::string file(scenario.graph->kindName(
            scenario.graph->kind(std::ranges::max(analysis.loadSteps, {}, &StepTotal::longestSeconds).longest)));
        addOfStep(Text("Split %1 into its tests"), file, {"workload.assume.split.+", jsonText(file)});
    }
    if (analysis.limit == Bottleneck::arrivals) return changes;
    // HEFT also keeps tasks near their data, but only a workflow system could follow its plan.
    const char* order = scenario.graph->dataCount() > 0 ? "heft" : "priority-queue";
    changes.push_back({scenario.graph->dataCount() > 0 && scenario.file.scheduler.name != order
                           ? Message("Plan the order and the nodes in advance (%1)", {order})
                           : Message("Start the longest %select{chains|tasks}1 first%select{ (%2)|}3",
                                     {scenario.graph->edgeCount() == 0, order, scenario.file.scheduler.name == order}),
                       {{"scheduler", order}}});
    // The tool of a recorded run has no other scheduler. These are the rivals of the page Compare.
    constexpr std::size_t kMostTasksForAll = 300, kMostTasksForUsual = 5000;
    const std::size_t tasks = scenario.graph->taskCount();
    if (scenario.report.replay || !scenario.members.empty() || tasks > kMostTasksForUsual) return changes;
    for (const Spec& rival : tasks <= kMostTasksForAll ? allRivals(scenario) : usualRivals(scenario, kUsualSchedulers))
        if (!searchesPlans(rival) && rival.name != "random" && rival.name != order)
            changes.push_back({Message(kUseScheduler, {rival.text()}), {{"scheduler", rival.text()}}});
    return changes;
}

}  // namespace

Status findChanges(RunAnalysis& analysis, const AnalysisVariants& variants) {
    constexpr double kLeastGain = 0.005, kClearGain = 0.05, kNotableGain = 0.15;
    constexpr std::size_t kShownChanges = 3;
    std::vector<Improvement> changes = possibleChanges(analysis);
    std::vector<AnalysisVariants::Variant> all;
    all.reserve(changes.size());
    for (const Improvement& change : changes) all.push_back({change.settings});
    const auto outcomes = variants.simulate(all);
    if (!outcomes) return outcomes.error();
    for (std::size_t i = 0; i < changes.size(); ++i)
        if (const std::optional<AnalysisVariants::Outcome>& outcome = (*outcomes)[i];
            outcome && outcome->time < (1 - kLeastGain) * analysis.own.time) {
            changes[i].time = outcome->time;
            analysis.changes.push_back(std::move(changes[i]));
        }
    stableSort(analysis.changes, [](const Improvement& a, const Improvement& b) { return a.time < b.time; });
    const auto isOfScheduler = [](const Improvement& change) { return change.settings.front().path == "scheduler"; };
    if (const auto best = ranges::find_if(analysis.changes, isOfScheduler); best != analysis.changes.end()) {
        if (const RunPtr better =
                !analysis.run->scenario->work.isTimedByResponses() && best->time < (1 - kNotableGain) * analysis.own.time
                    ? variants.recordedRun(best->settings)
                    : nullptr) {
            analysis.cause = causeOfGap(*analysis.run, *better, "makespan");
            const std::vector<StepTotal>& steps = analysis.isOfLoad() ? analysis.loadSteps : analysis.pathSteps;
            if (analysis.limit <= Bottleneck::load && !steps.empty() &&
                ranges::count(analysis.changes, steps.front().name, &Improvement::step) == 0)
                analysis.timeIfRescheduled = best->time;
        }
        analysis.changes.erase(std::remove_if(best + 1, analysis.changes.end(), isOfScheduler), analysis.changes.end());
        // Another order costs nothing, so it is shown even if several other changes gain more.
        if (std::cmp_greater_equal(best - analysis.changes.begin(), kShownChanges) &&
            best->time < (1 - kClearGain) * analysis.own.time)
            std::swap(analysis.changes[kShownChanges - 1], *best);
    }
    analysis.changes.resize(std::min(analysis.changes.size(), kShownChanges));
    return Done{};
}

Messages assumptionsOfAnalysis(const RunAnalysis& analysis) {
    const Scenario& scenario = *analysis.run->scenario;
    Messages all{analysis.contention().cores > 0  ? Text("Task times are assumed to grow linearly with the number of workers.")
                 : isBestCase(scenario, HUGE_VAL) ? Text("Tasks are assumed not to slow each other; a second run on another "
                                                         "number of workers would tell%hint{ (analyze RUN RUN)}.")
                                                  : Text("Task times are assumed not to change with the number of workers.")};
    if (scenario.system == nullptr) all.push_back(orderSentence(scenario));
    const std::optional<RecordedReplay>& replay = scenario.report.replay;
    if (replay && replay->hasTests && scenario.file.scheduler == replay->scheduler())
        all.push_back(Message("A plan starts the longest first%hint{, as --scheduler priority-queue does}."));
    if (replay && replay->hasTests && !replay->workersOption.empty() && replay->cores == 1 && analysis.contention().cores == 0)
        all.push_back(Message("Each worker counts as a machine; on one machine, as with %1, more workers give a best case.",
                              {replay->workersOption}));
    if (ranges::any_of(analysis.changes, [](const Improvement& change) { return change.what.is(kUseScheduler); }))
        all.push_back(
            Message("Schedulers that search, such as annealing, are not tried%hint{; 'clusterloom compare' has them}."));
    if (replay && replay->assumesWorkers)
        all.push_back(
            Message("The record is assumed to have had %1 %plural{worker|workers}1%hint{; --workers simulates another number}.",
                    {replay->cores}));
    if (analysis.own.cost && scenario.file.billing.prices.empty())
        all.push_back(Message("The price is taken to be that of one %select{worker|node|core}1 for an hour.",
                              {static_cast<int>(analysis.unit)}));
    return all;
}

}  // namespace loom
