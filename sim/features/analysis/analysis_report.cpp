#include "sim/features/analysis/analysis_report.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/features/analysis/improvements.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/bottleneck.h"
#include "sim/features/planning/words/sentence.h"
#include "sim/features/planning/words/wait_report.h"

namespace loom {

namespace {

constexpr std::size_t kShownSteps = 3;

bool hasRecordedSize(const RunAnalysis& analysis) {
    const Scenario& scenario = *analysis.run->scenario;
    const std::uint32_t cores = scenario.platform->totalCores();
    return scenario.report.replay &&
           (scenario.report.replay->cores == cores || (analysis.record && analysis.record->cores() == cores));
}

Message recordedClause(const RunAnalysis& analysis) {
    const RecordedPoint recorded = recordedPointOf(analysis);
    if (!(recorded.time > 0)) return {};
    const std::optional<RecordedReplay>& replay = analysis.run->scenario->report.replay;
    if (recorded.cores == 0 || hasRecordedSize(analysis) || (replay && replay->assumesWorkers))
        return Message(" (recorded: %1)", {analysis.timeText(recorded.time)});
    return Message(" (recorded: %1 on %2)", {analysis.timeText(recorded.time), recorded.size});
}

Message bestCaseText(const RunAnalysis& analysis, double time, bool isBestCase) {
    return isBestCase ? Message("at best %1", {analysis.timeText(time)}) : Message::verbatim(analysis.timeText(time));
}

ReportValue workerPointData(const WorkerPoint& point) {
    ReportValue data = ReportValue::object({{"workers", point.workers}, {"time", point.time}});
    if (point.range) data["range"] = std::vector{point.range->first, point.range->second};
    if (point.isBestCase) data["bestCase"] = true;
    if (point.timeWithoutSlowdown) data["timeWithoutSlowdown"] = point.timeWithoutSlowdown;
    if (point.cost) data["cost"] = point.cost;
    if (point.timeIfIndependent) data["timeIfIndependent"] = point.timeIfIndependent;
    if (!point.keptNodes.empty()) data["keptNodes"] = point.keptNodes;
    return data;
}

// The numbers of workers stand side by side, which saves lines.
ReportSection workersSection(const RunAnalysis& analysis) {
    ReportTable table({{"", Message("%select{workers|nodes|cores}1", {static_cast<int>(analysis.unit)})}});
    ReportRow times{analysis.limit == Bottleneck::arrivals ? Text("mean response time") : Text("time")},
        independent{Text("if independent")}, ranges{Text("range")}, costs{Message("cost (%1)", {analysis.currency})};
    ReportSection section;
    for (const WorkerPoint& point : analysis.curve) {
        table.columns.push_back({"", Message("%1%select{| (now)}2", {point.workers, point.workers == analysis.own.workers})});
        times.emplace_back(bestCaseText(analysis, point.time, point.isBestCase));
        ranges.emplace_back(rangeText(analysis, point));
        independent.emplace_back(point.timeIfIndependent ? analysis.timeText(*point.timeIfIndependent) : kNoFigure);
        costs.emplace_back(point.cost ? moneyDigits(*point.cost) : kNoFigure);
        section.data["curve"].add(workerPointData(point));
    }
    table.add(std::move(times));
    if (!analysis.contention().runs.empty() || !analysis.misfit.empty()) table.add(std::move(ranges));
    if (analysis.own.timeIfIndependent) table.add(std::move(independent));
    if (analysis.own.cost) table.add(std::move(costs));
    section.table(std::move(table));
    const Message kept = keptNodesSentence(analysis);
    section.line(kept);
    const Scenario& scenario = *analysis.run->scenario;
    const bool isBuilt = std::holds_alternative<Spec>(scenario.file.platform);
    if (!kept.empty() && isBuilt) section.line(Message("This platform keeps its first nodes, which need not be the fastest."));
    if (!isBuilt && analysis.curve.back().workers > analysis.own.workers && nodeKindsOf(*scenario.platform, true).size() > 1)
        section.line(Message("Larger sizes add copies of the present %1 nodes in turn.", {analysis.own.workers}));
    section.line(movedFailuresSentence(analysis));
    section.line(enoughWorkersSentence(analysis));
    section.data["enoughWorkers"] = analysis.enough ? analysis.enough->workers : ReportValue();
    section.data["leastTime"] = analysis.leastTime;
    if (analysis.own.cost) section.data["currency"] = analysis.currency;
    return section;
}

struct PathTimeRow {
    const char* key;
    double PathTimes::*time;
    Text phrase;
};
constexpr PathTimeRow kPathTimeRows[]{{"work", &PathTimes::work, Text("%1 of work")},
                                      {"waitingForData", &PathTimes::waitingForData, Text("%1 waiting for data")},
                                      {"waitingForCore", &PathTimes::waitingForCore, Text("%1 waiting for a core")},
                                      {"outsideTasks", &PathTimes::beforeRelease, Text("%1 outside the tasks")},
                                      {"failures", &PathTimes::failures, Text("%1 lost to failures")}};

ReportValue pathTimesData(const PathTimes& times) {
    ReportValue data;
    for (const PathTimeRow& row : kPathTimeRows) data[row.key] = times.*row.time;
    return data;
}

ReportValue stepTimesData(const std::vector<StepTotal>& steps, const TaskGraph& graph) {
    return ReportValue::listOnDemand(steps.size(), [&steps, &graph](std::size_t index) {
        const StepTotal& step = steps[index];
        return ReportValue::object({{"step", step.name},
                                    {"tasks", step.tasks},
                                    {"time", step.seconds},
                                    {"longestTask", graph.name(step.longest)},
                                    {"longestTime", step.longestSeconds}});
    });
}

double sumOfSteps(std::span<const StepTotal> steps) {
    double sum = 0;
    for (const StepTotal& step : steps) sum += step.seconds;
    return sum;
}

ReportSection limitSection(const RunAnalysis& analysis) {
    const TaskGraph& graph = *analysis.run->scenario->graph;
    const std::span<const StepTotal> steps = analysis.isOfLoad() ? analysis.loadSteps : analysis.pathSteps;
    const std::size_t shown = steps.size() <= kShownSteps + 1 ? steps.size() : kShownSteps;
    const double all = sumOfSteps(steps);
    const auto isOneTask = [&](const StepTotal& step) {
        return step.tasks == 1 && graph.name(step.longest).find(step.name) != std::string_view::npos;
    };
    const bool hasKinds = !ranges::all_of(steps.first(shown), isOneTask);
    ReportTable table({{"", Text("step")},
                       {"", Text("tasks")},
                       {"", graph.coreCounts().empty() ? Text("work")
                            : analysis.isOfLoad()      ? Text("core time")
                                                       : Text("time")},
                       {"", Text("share")},
                       {"", titleIf(hasKinds, Text("longest task"))}});
    const auto share = [&](double time) { return all > 0 ? formatNumber(std::round(100 * time / all)) + " %" : kNoFigure; };
    for (const StepTotal& step : steps.first(shown))
        table.add({shortStepName(step.name), step.tasks, analysis.timeText(step.seconds), share(step.seconds),
                   isOneTask(step)
                       ? ReportCell::absent()
                       : Message("%1 (%2)", {shortStepName(graph.name(step.longest)), analysis.timeText(step.longestSeconds)})});
    std::size_t otherTasks = 0;
    for (const StepTotal& step : steps.subspan(shown)) otherTasks += step.tasks;
    if (const double time = sumOfSteps(steps.subspan(shown)); shown < steps.size())
        table.add({Message("%1 others", {steps.size() - shown}), otherTasks, analysis.timeText(time), share(time)});
    table.caption = limitCaption(analysis);
    ReportSection section;
    section.table(std::move(table));
    ReportValue path = pathTimesData(analysis.path.total);
    path["steps"] = stepTimesData(analysis.pathSteps, graph);
    path["tasks"] = ReportValue::listOnDemand(analysis.path.chain.size(), [&analysis, &graph](std::size_t index) {
        const ChainStep& step = analysis.path.chain[index];
        ReportValue row = ReportValue::object({{"task", graph.name(step.task)},
                                               {"kind", graph.kindName(graph.kind(step.task))},
                                               {"start", step.begin},
                                               {"finish", step.end}});
        row.merge(pathTimesData(analysis.path.times[index]));
        return row;
    });
    section.data["criticalPath"] = std::move(path);
    section.data["load"] =
        ReportValue::object({{"work", sumOfSteps(analysis.loadSteps)}, {"steps", stepTimesData(analysis.loadSteps, graph)}});
    return section;
}

ReportSection changesSection(const RunAnalysis& analysis) {
    ReportTable table({{"change", Text("what would help")}, {"time", Text("time")}, {"gain", Text("gain")}, {"set"}});
    table.usualTime = analysis.own.time;
    for (const Improvement& change : analysis.changes) {
        ReportValue settings;
        for (const Setting& setting : change.settings) settings[setting.path] = setting.value;
        const double gain = analysis.own.time - change.time;
        table.add({change.what, ReportCell(change.time, bestCaseText(analysis, change.time, change.isBestCase)),
                   ReportCell(gain, analysis.timeText(gain)), settings});
    }
    const Scenario& scenario = *analysis.run->scenario;
    Messages assumptions = assumptionsOfAnalysis(analysis);
    ReportSection section;
    section.table(table);
    section.line(joinSentences(assumptions));
    if (analysis.own.timeIfIndependent) {
        assumptions.push_back(Message("Each task is assumed to wait for those that had ended before it; %1.",
                                      {scenario.report.replay->missingDependencies}));
        section.line(assumptions.back());
    }
    section.data["changes"] = table.data();
    section.data["assumptions"] = assumptions;
    return section;
}

// Whether more nodes would shorten the waits of jobs, by the record if there is one. Empty if no job waits.
Message causesOfWaitsSentence(const RunAnalysis& analysis) {
    if (analysis.recordedWaits) return Message("%1.", {waitVerdict(analysis.recordedWaits->all)});
    const double wait = analysis.waits ? analysis.waits->first : 0;
    if (!(wait > 0)) return {};
    const double ofSize = std::clamp((analysis.own.time - analysis.leastTime) / wait, 0.0, 1.0);
    return Message(
        "%select{More nodes are unlikely to help much|More nodes would help in part|More nodes would help}1: they remove %2 of "
        "the simulated waiting.",
        {std::min(2, static_cast<int>(3 * ofSize)), Message(kInPercent, {std::lround(100 * ofSize)})});
}

}  // namespace

Message limitCaption(const RunAnalysis& analysis) {
    const PathTimes& path = analysis.path.total;
    Messages parts;
    if (analysis.isOfLoad()) {
        const double work = sumOfSteps(analysis.loadSteps), share = work / analysis.run->scenario->platform->totalCores();
        if (analysis.limit == Bottleneck::arrivals) return Message("The load: %1 of work.", {analysis.timeText(work)});
        const double idle = analysis.own.time - share - path.beforeRelease;
        parts.push_back(Message("%1 of work", {analysis.timeText(share)}));
        if (idle > 1e-4 * share) parts.push_back(Message("%1 idle or waiting", {analysis.timeText(idle)}));
        if (path.beforeRelease > 0) parts.push_back(Message("%1 outside the tasks", {analysis.timeText(path.beforeRelease)}));
        return Message("The load on the average core: %1.", {joinMessages(parts, Text("%1 + %2"))});
    }
    // The time of a task on several cores is less than its work.
    const bool hasWideTasks = !analysis.run->scenario->graph->coreCounts().empty();
    for (const PathTimeRow& row : kPathTimeRows)
        if (path.*row.time > 0 || parts.empty())
            parts.emplace_back(hasWideTasks && row.time == &PathTimes::work ? Text("%1 in the tasks") : row.phrase,
                               Message::Arguments{analysis.timeText(path.*row.time)});
    return Message("The critical path: %1.", {joinMessages(parts, Text("%1 + %2"))});
}

RecordedPoint recordedPointOf(const RunAnalysis& analysis) {
    const auto coresOfFirstNode = [](const Run& run) { return run.scenario->platform->node(NodeId(0)).cores; };
    const double time = analysis.limit == Bottleneck::arrivals ? 0 : analysis.run->scenario->recordedMakespan.value_or(0);
    const std::uint32_t cores = recordedCores(*analysis.run->scenario);
    for (const TaskContention::Record& run : analysis.contention().runs)
        if (run.cores == analysis.run->scenario->platform->totalCores())
            return {run.time, run.cores, analysis.sizeOfCores(run.cores)};
    if (analysis.record && analysis.unit == RunAnalysis::Unit::nodes)
        return {time, analysis.record->cores(),
                coresOfFirstNode(*analysis.record->replay) == coresOfFirstNode(*analysis.run)
                    ? analysis.sizeOfCores(analysis.record->cores())
                    : workersPhrase(analysis.record->cores(), RunAnalysis::Unit::cores)};
    const bool areWorkers = analysis.unit == RunAnalysis::Unit::workers;
    return {time, cores, workersPhrase(cores, areWorkers ? analysis.unit : RunAnalysis::Unit::cores)};
}

Message analysisHeadline(const RunAnalysis& analysis) {
    const Scenario& scenario = *analysis.run->scenario;
    Message workers = workersPhrase(analysis.own.workers, analysis.unit);
    if (!scenario.report.isOfOneRun() || scenario.file.scheduler != scenario.report.replay->scheduler())
        workers = Message("%1 under %2", {workers, schedulersText(scenario.file)});
    if (const auto& waits = analysis.waits)
        return Message("On %1, the simulated mean wait is %2 and the p95 wait %3.",
                       {workers, formatDuration(waits->first), formatDuration(waits->second)});
    const Message steps = mainSteps(analysis.isOfLoad() ? analysis.loadSteps : analysis.pathSteps);
    Message time = bestCaseText(analysis, analysis.own.time, analysis.own.isBestCase);
    if (!analysis.contention().runs.empty() && analysis.own.range && !hasRecordedSize(analysis))
        time = Message("about %1, or %2", {time, rangeText(analysis, analysis.own)});
    time += recordedClause(analysis);
    if (const std::optional<double> other = analysis.own.timeIfIndependent;
        other && analysis.timeText(*other) != analysis.timeText(analysis.own.time))
        time += Message(" with the assumed dependencies, or %1 if the tasks are independent", {analysis.timeText(*other)});
    if (const std::optional<double> better = analysis.timeIfRescheduled)
        return Message("On %1, the run takes %2; its schedule limits it, as another takes %3.",
                       {workers, time, analysis.timeText(*better)});
    // In the order of Bottleneck.
    constexpr Text kHeadlines[]{
        Text("On %1, the run takes %2; its critical path limits it, %3."),
        Text("On %1, the run takes %2; the load limits it, %3."),
        Text("On %1, the run takes %2; waiting for data limits it, and the tasks on its critical path are %3."),
        Text("On %1, the run takes %2; time outside the tasks limits it, and the tasks on its critical path are %3."),
        Text("On %1, the mean time from a task's arrival to its end is %2; the load is %3.")};
    return {kHeadlines[static_cast<std::size_t>(analysis.limit)], {workers, time, steps}};
}

Message rangeText(const RunAnalysis& analysis, const WorkerPoint& point) {
    if (!point.range) return Message::verbatim(kNoFigure);
    const std::string low = formatDuration(point.range->first, 2, analysis.own.time),
                      high = formatDuration(point.range->second, 2, analysis.own.time);
    const bool sharesUnit = low.substr(low.find(' ') + 1) == high.substr(high.find(' ') + 1);
    return {Text("%1 to %2", "range of times"), {sharesUnit ? low.substr(0, low.find(' ')) : low, high}};
}

// The headline of a run that its critical path limits has named the largest step already.
static bool namesSerialStretch(const RunAnalysis& analysis) {
    constexpr double kNotableShare = 0.15;
    return sumOfSteps(analysis.serial.steps) > kNotableShare * analysis.own.time &&
           (analysis.isOfLoad() || analysis.serial.steps.front().name != analysis.pathSteps.front().name);
}

GapCause stretchOfSecondSentence(const RunAnalysis& analysis) {
    if (!analysis.cause.clause.empty() && !analysis.run->scenario->report.replay) return analysis.cause;
    if (!namesSerialStretch(analysis)) return {};
    return {.kind = GapCause::Kind::serial,
            .begin = Time::fromSeconds(analysis.serial.begin),
            .end = Time::fromSeconds(analysis.serial.end)};
}

Message secondSentenceOf(const RunAnalysis& analysis) {
    const Scenario& scenario = *analysis.run->scenario;
    Messages all{analysis.misfit};
    if (!analysis.contention().runs.empty())
        all.insert(all.end(),
                   {scalingSentence(analysis.contention(), analysis.slowedSteps), slowedStepsSentence(analysis.slowedSteps)});
    if (!analysis.cause.clause.empty() && !scenario.report.replay)
        all.push_back(Message("Under %1, %2.", {schedulersText(scenario.file), analysis.cause.clause}));
    if (analysis.limit == Bottleneck::path) all.push_back(poolSentence(scenario));
    if (const std::optional<RecordedStep>& step = analysis.slowStep)
        all.push_back(
            Message("The step '%1' of %2 takes %3.", {step->name, shortStepName(step->task), analysis.timeText(step->seconds)}));
    if (const RunAnalysis::SerialStretch& serial = analysis.serial; namesSerialStretch(analysis))
        all.push_back(
            Message("From %1 to %2, nearly all workers idle behind %3 %plural{task|tasks in a row}3, %4.",
                    {analysis.timeText(serial.begin), analysis.timeText(serial.end), serial.tasks, mainSteps(serial.steps)}));
    return joinSentences(all);
}

Report analysisReport(const RunAnalysis& analysis) {
    constexpr std::array kLimits{"path", "load", "data", "outsideTasks", "arrivals"};
    constexpr std::array kUnits{"workers", "nodes", "cores"};
    const Scenario& scenario = *analysis.run->scenario;
    ReportSection head;
    if (const WaitSplitPtr& recorded = analysis.recordedWaits)
        head.line(Message(
            "The log records a mean wait of %1 and a p95 wait of %2%select{| on its own %5 nodes}4. %3",
            {roughDuration(recorded->all.total() / static_cast<double>(recorded->all.jobs)), roughDuration(recorded->all.p95),
             causesOfWaitsSentence(analysis), analysis.recordedNodes > 0, analysis.recordedNodes}));
    head.lines({analysisHeadline(analysis), secondSentenceOf(analysis)});
    head.data = ReportValue::object({{"sentence", analysisHeadline(analysis)},
                                     {"limit", kLimits[static_cast<std::size_t>(analysis.limit)]},
                                     {"metric", scenario.work.timeMetric()},
                                     {"tasks", scenario.graph->taskCount()},
                                     {"scheduler", schedulersText(scenario.file)},
                                     {"unit", kUnits[static_cast<std::size_t>(analysis.unit)]}});
    head.data.merge(workerPointData(analysis.own));
    if (analysis.waits) {
        head.line(analysis.recordedWaits
                      ? Message("The times below are simulated%hint{; 'clusterloom plan' starts from the recorded waits}.")
                      : causesOfWaitsSentence(analysis));
        head.data.merge(ReportValue::object({{"meanWait", analysis.waits->first}, {"p95Wait", analysis.waits->second}}));
    }
    if (scenario.recordedMakespan.value_or(0) > 0) head.data["recordedMakespan"] = scenario.recordedMakespan;
    if (analysis.timeIfRescheduled) head.data["timeIfRescheduled"] = analysis.timeIfRescheduled;
    if (analysis.record) head.data["replayedMakespan"] = analysis.record->replayed();
    if (const std::uint32_t cores = recordedCores(scenario); cores > 0) head.data["recordedCores"] = cores;
    Report report{head, workersSection(analysis), limitSection(analysis), changesSection(analysis)};
    if (analysis.recordedWaits) {  // they say more than the largest jobs do
        const ReportSection causes = waitCausesSection(*analysis.recordedWaits);
        report[2].blocks.clear();
        ReportTable table = waitCausesTable(*analysis.recordedWaits, ReportMedium::window);
        table.caption = Message("The recorded waits%select{|. Limits that you have not stated are inferred, and may be chance}1:",
                                {!analysis.recordedWaits->limits.empty()});
        report[2].table(std::move(table));
        report[2].data.merge(causes.data);
    }
    report.back().data["warnings"] = scenario.warnings;
    if (analysis.comparison) {
        for (ReportSection& section : std::span(report).subspan(1, 2)) section.blocks.clear();
        report.insert(report.begin(), comparisonSection(*analysis.comparison));
    }
    return report;
}

}  // namespace loom
