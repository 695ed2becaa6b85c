#include "sim/features/analysis/run_analysis.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/planning/service_level.h"
#include "core/files/runfile/load_scenario.h"
#include "core/io/text/text_escape.h"
#include "core/model/graph/job_cores.h"
#include "core/results/trace/committed_spans.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/input_kind.h"
#include "sim/features/analysis/variants.h"
#include "sim/features/planning/subject/goal.h"

namespace loom {

namespace {

constexpr double kHardlyLonger = 1.05;

Bottleneck limitOf(const PathTimes& path, const Metrics& metrics) {
    if (path.beforeRelease > metrics.makespan / 2) return Bottleneck::outside;
    if (path.waitingForData > std::max(path.work, path.waitingForCore)) return Bottleneck::data;
    // A chain on one worker has equal bounds, up to rounding.
    return path.beforeRelease + metrics.areaBound > metrics.criticalPathSeconds * (1 + 1e-6) ? Bottleneck::load
                                                                                             : Bottleneck::path;
}

void findLimit(RunAnalysis& analysis, const RunMeasures& measures) {
    const TaskGraph& graph = *analysis.run->scenario->graph;
    analysis.path = limitingPathOf(*analysis.run);
    std::vector<std::pair<TaskId, double>> onPath, all;
    for (std::size_t i = 0; i < analysis.path.chain.size(); ++i)
        onPath.emplace_back(analysis.path.chain[i].task, analysis.path.times[i].work);
    const std::vector<CommittedSpan> spans = committedSpans(*analysis.run);
    for (std::size_t task = 0; task < spans.size(); ++task)
        if (!spans[task].finish.isNever())
            all.emplace_back(TaskId(task),
                             (spans[task].finish - spans[task].start).seconds() * exactJobCores(graph, TaskId(task)));
    analysis.pathSteps = timesBySteps(graph, onPath);
    analysis.loadSteps = timesBySteps(graph, all);
    analysis.limit =
        analysis.run->scenario->work.arrives ? Bottleneck::arrivals : limitOf(analysis.path.total, measures.metrics());
}

Setting workersSetting(std::uint32_t count) { return {kClusterWorkers, std::to_string(count)}; }

// The time against the number of workers.
class WorkerCurve {
public:
    WorkerCurve(RunAnalysis& analysis, const AnalysisVariants& variants, std::uint32_t step, std::optional<double> price)
        : analysis_(analysis), variants_(variants), step_(step), price_(price) {}

    [[nodiscard]] WorkerPoint pointOf(std::uint32_t workers, const AnalysisVariants::Outcome& outcome) const {
        const std::optional<double> cost = price_ ? std::optional(*price_ * workers * outcome.makespan / 3600) : outcome.cost;
        return {workers, outcome.time, cost, {}, settingsOf(workers), outcome.keptNodes, outcome.movesFailures};
    }

    Status trace() {
        constexpr std::uint32_t kManyWorkers = 1024, kMostWorkers = 65'535;
        const std::uint32_t own = analysis_.own.workers;
        const TaskGraph& graph = *analysis_.run->scenario->graph;
        double demand = 0;  // cores, if all tasks ran at once
        for (std::size_t task = 0; task < graph.taskCount(); ++task) demand += std::ceil(exactJobCores(graph, TaskId(task)));
        if (!analysis_.run->scenario->file.failures.empty()) demand *= 4;  // a share of the nodes may fail at every size
        const auto most = static_cast<std::uint32_t>(std::min<double>(demand, std::clamp(8 * own, kManyWorkers, kMostWorkers)));
        tried_[own] = analysis_.own;
        std::set<std::uint32_t> shown{own};
        for (const std::uint32_t count : {1U, own / 2, 2 * own, 4 * own, 8 * own})
            if (count > 0 && count < 2 * most) shown.insert(rounded(count));
        std::set<std::uint32_t> first = shown;
        first.insert(rounded(most));
        if (Status done = simulate(first); !done) return done;
        if (Status done = findEnough(most < demand); !done) return done;
        if (const std::optional<WorkerPoint>& enough = analysis_.enough) {
            // One point beyond it shows that the curve is flat.
            const auto beyond = shown.upper_bound(std::max(enough->workers, own));
            shown.erase(beyond == shown.end() ? beyond : std::next(beyond), shown.end());
            shown.insert(enough->workers);
        }
        for (const std::uint32_t count : shown)
            if (const std::optional<WorkerPoint>& point = tried_[count]) analysis_.curve.push_back(*point);
        return addIndependentTimes();
    }

private:
    [[nodiscard]] std::vector<Setting> settingsOf(std::uint32_t count) const {
        return settingsOfSize(analysis_.run->scenario->file, *variants_.variation().cluster(nullptr), workersSetting(count));
    }
    [[nodiscard]] std::uint32_t rounded(std::uint32_t count) const { return (count + step_ - 1) / step_ * step_; }

    Status simulate(std::set<std::uint32_t> counts) {
        std::erase_if(counts, [&](std::uint32_t count) { return tried_.contains(count); });
        std::vector<AnalysisVariants::Variant> all;
        all.reserve(counts.size());
        for (const std::uint32_t count : counts) all.push_back({settingsOf(count)});
        const auto outcomes = variants_.simulate(all);
        if (!outcomes) return outcomes.error();
        auto outcome = outcomes->begin();
        for (const std::uint32_t count : counts) {
            const std::optional<AnalysisVariants::Outcome>& one = *outcome++;
            tried_[count] = one ? std::optional(pointOf(count, *one)) : std::nullopt;
        }
        return Done{};
    }

    // Narrows the gap below the first sufficient size, to one worker or a tenth. `isCapped`: the tasks could use more than were
    // tried.
    Status findEnough(bool isCapped) {
        for (;;) {
            std::uint32_t largest = 0, fewer = 0;
            analysis_.leastTime = analysis_.own.time;
            for (const auto& [count, point] : tried_)
                if (point) std::tie(largest, analysis_.leastTime) = std::pair(count, std::min(analysis_.leastTime, point->time));
            for (const auto& [count, point] : tried_) {
                analysis_.enough = point;
                if (point && point->time <= kHardlyLonger * analysis_.leastTime) break;
                fewer = count;
            }
            const std::uint32_t enough = analysis_.enough.value_or(analysis_.own).workers;
            const std::uint32_t between =
                rounded(std::max(fewer + 1, static_cast<std::uint32_t>(std::sqrt(1.0 * fewer * enough))));
            if (between >= enough || 10 * (enough - fewer) <= enough) {
                if (enough == largest && (isCapped || !tried_.rbegin()->second)) analysis_.enough.reset();
                return Done{};
            }
            if (Status done = simulate({between}); !done) return done;
        }
    }

    Status addIndependentTimes() {
        const std::optional<RecordedReplay>& replay = analysis_.run->scenario->report.replay;
        if (!replay || replay->missingDependencies.empty()) return Done{};
        std::vector<AnalysisVariants::Variant> all;
        for (const WorkerPoint& point : analysis_.curve) all.push_back({point.settings, true});
        const auto outcomes = variants_.simulate(all);
        if (!outcomes) return outcomes.error();
        for (std::size_t i = 0; i < all.size(); ++i) {
            WorkerPoint& point = analysis_.curve[i];
            if (const std::optional<AnalysisVariants::Outcome>& outcome = (*outcomes)[i]) point.timeIfIndependent = outcome->time;
            if (point.workers == analysis_.own.workers) analysis_.own = point;
        }
        return Done{};
    }

    RunAnalysis& analysis_;
    const AnalysisVariants& variants_;
    std::uint32_t step_;  // sizes are multiples of it
    std::optional<double> price_;
    std::map<std::uint32_t, std::optional<WorkerPoint>> tried_;
};

std::vector<Improvement> possibleChanges(const RunAnalysis& analysis) {
    constexpr std::size_t kTriedSteps = 3;
    const Scenario& scenario = *analysis.run->scenario;
    std::vector<Improvement> changes;
    const std::uint32_t own = analysis.own.workers, enough = analysis.enough ? analysis.enough->workers : UINT32_MAX;
    if (const std::uint32_t more = std::min(2 * own, enough); more > own)
        changes.push_back(changeOfWorkers({.workers = more, .settings = {workersSetting(more)}}, analysis.unit));
    if (scenario.system != nullptr || analysis.recordedWaits) return changes;
    // The step that has most work may help even if it is not on the path, whose tasks wait for it to free a core.
    std::vector<std::string> names;
    for (const auto& [steps, most] : {std::pair(&analysis.pathSteps, analysis.isOfLoad() ? 1 : kTriedSteps),
                                      {&analysis.loadSteps, analysis.isOfLoad() ? kTriedSteps : 1}})
        for (const StepTotal& step : std::span(*steps).first(std::min(steps->size(), most)))
            if (ranges::count(names, step.name) == 0) names.push_back(step.name);
    const auto addOfStep = [&](const Text& pattern, const std::string& step, const Setting& setting) {
        changes.push_back({Message(pattern, {shortStepName(step)}), {setting}, step});
    };
    for (const std::string& name : names)
        addOfStep(Text("Make %1 twice as fast"), name, {"speedups.+", "{\"tasks\":" + jsonText(name) + ",\"factor\":2}"});
    if (scenario.report.replay && scenario.report.replay->hasTests && !analysis.loadSteps.empty()) {
        const std::string file(scenario.graph->kindName(
            scenario.graph->kind(std::ranges::max(analysis.loadSteps, {}, &StepTotal::longestSeconds).longest)));
        addOfStep(Text("Split %1 into its tests"), file, {"workload.assume.split.+", jsonText(file)});
    }
    if (analysis.limit == Bottleneck::arrivals) return changes;
    // HEFT also keeps tasks near their data, but only a workflow system could follow its plan.
    const char* order = scenario.graph->dataCount() > 0 ? "heft" : "priority-queue";
    changes.push_back({Message("Start the longest %select{chains|tasks}1 first (%2)", {scenario.graph->edgeCount() == 0, order}),
                       {{"scheduler", order}}});
    return changes;
}

Status findChanges(RunAnalysis& analysis, const AnalysisVariants& variants) {
    constexpr double kLeastGain = 0.005;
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
    analysis.changes.resize(std::min(analysis.changes.size(), kShownChanges));
    return Done{};
}

}  // namespace

Message workersPhrase(std::uint32_t count, RunAnalysis::Unit unit) {
    return Message("%1 %select{%plural{worker|workers}1|%plural{node|nodes}1|%plural{core|cores}1}2",
                   {count, static_cast<int>(unit)});
}

Improvement changeOfWorkers(const WorkerPoint& point, RunAnalysis::Unit unit) {
    const Message size = workersPhrase(point.workers, unit);
    return {Message("Use %1", {point.keptNodes.empty() ? size : Message("%1 (%2)", {size, point.keptNodes})}),
            point.settings,
            {},
            point.time};
}

Result<RunAnalysis> analyzeScenario(const ScenarioPtr& scenario, const AnalysisRequest& request, const Caller& caller,
                                    const Progress& progress) {
    if (scenario->graph->taskCount() == 0 || hasKeyMeasures(*scenario))
        return failure("is no graph of tasks to analyze; 'clusterloom run' simulates it");
    RunAnalysis analysis;
    std::optional<double> price;
    if (!scenario->file.billing.prices.empty()) {
        analysis.currency = unitSymbol(MeasureUnit::money, *scenario);
        if (!request.price.empty()) caller.warn(Message("%1 is not used: the scenario has prices", {caller.option("price")}));
    } else if (!request.price.empty()) {
        const Result<MoneyAmount> amount = parseMoneyAmount(request.price);
        if (!amount) return caller.blame("price", amount.error().cause);
        price = amount->amount;
        analysis.currency = amount->currency.empty() ? "EUR" : amount->currency;
    }
    const std::shared_ptr<ImportCache> imports =
        request.overrides.imports ? request.overrides.imports : std::make_shared<ImportCache>();
    const AnalysisVariants variants(*scenario, scenario->work.timeMetric(), *imports, request.threads, progress);
    const Result<MeasuredCluster>& cluster = variants.variation().cluster(imports.get());
    if (!cluster) return cluster.error();
    const ClusterMeasures& size = cluster->measures;
    analysis.unit = size.workersAreCores()                       ? RunAnalysis::Unit::cores
                    : scenario->report.replay && size.cores == 1 ? RunAnalysis::Unit::workers
                                                                 : RunAnalysis::Unit::nodes;

    RunControl control;
    control.progress.isPartOf(progress);
    const Result<MeasuredRun> run = request.run && request.run->detail == RecordDetail::full
                                        ? MeasuredRun{request.run, RunMeasures(*request.run)}
                                        : simulateMeasured(scenario, control, RecordDetail::full, Baseline::skipped);
    if (!run) return run.error();
    const std::optional<AnalysisVariants::Outcome> outcome = variants.outcomeOf(run->measures);
    if (!outcome) return failure("the run does not finish%select{: %2|}1", {run->run->failure.empty(), run->run->failure});
    analysis.run = run->run;
    findLimit(analysis, run->measures);
    if (const Result<MeasureValue> mean = scenario->work.kind == WorkKind::jobs ? run->measures.value("meanWait") : Error{}) {
        analysis.waits = {mean->value, run->measures.value(kQueueWait)->value};
        if (scenario->recorded) analysis.recordedWaits = waitSplitOf(request.past ? request.past : scenario, *imports);
        analysis.recordedNodes = request.past ? request.past->platform->nodeCount() : 0;
    }
    WorkerCurve curve(analysis, variants, size.workersAreCores() ? 1 : size.nodeStep, price);
    analysis.own = curve.pointOf(size.workers(), *outcome);
    if (const Status traced = curve.trace(); !traced) return traced.error();
    if (const Status found = findChanges(analysis, variants); !found) return found.error();
    return analysis;
}

Result<RunAnalysis> analyzeInput(ScenarioInput input, AnalysisRequest request, const Caller& caller, const Progress& progress) {
    Overrides& overrides = request.overrides;
    if (!overrides.imports) overrides.imports = input.imports ? input.imports : std::make_shared<ImportCache>();
    overrides.keepsFastestNodes = true;
    if (input.letsStudyChoose(overrides)) scheduleAsTasksCome(*input.file);
    const std::string path = input.path;
    const auto isSize = [](const std::string& word) { return word.starts_with("cluster."); };
    std::vector<Spec> none;
    const Result<ScenarioPtr> scenario = resolveInput(input, overrides, none, caller);
    if (!scenario) return scenario.error();
    if (Overrides past = overrides; (*scenario)->recorded && std::erase_if(past.settings, isSize) > 0)
        if (const Result<ScenarioPtr> whole = resolveInput(std::move(input), past, none, {.warn = [](const Message&) {}}))
            request.past = *whole;
    Result<RunAnalysis> analysis = analyzeScenario(*scenario, request, caller, progress);
    return analysis ? std::move(analysis) : analysis.error().in(path);
}

}  // namespace loom
