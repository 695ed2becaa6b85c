#include "sim/features/analysis/run_analysis.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/planning/service_level.h"
#include "core/files/runfile/load_scenario.h"
#include "core/model/graph/job_cores.h"
#include "core/results/trace/committed_spans.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/cluster/kept_nodes.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/workload/contention.h"
#include "sim/features/analysis/improvements.h"
#include "sim/features/analysis/variants.h"
#include "sim/features/planning/subject/goal.h"

namespace loom {

namespace {

constexpr double kHardlyLonger = 1.05;

Bottleneck limitOf(const PathTimes& path, const Metrics& metrics) {
    if (path.beforeRelease > metrics.makespan / 2) return Bottleneck::outside;
    if (path.waitingForData > std::max(path.work, path.waitingForCore)) return Bottleneck::data;
    // The path to the last task may be a short one that has mostly waited for a core. Its tasks then limit nothing.
    if (path.waitingForCore > path.work && path.work < 0.9 * metrics.criticalPathSeconds) return Bottleneck::load;
    // A chain on one worker has equal bounds, up to rounding.
    return path.beforeRelease + metrics.areaBound > metrics.criticalPathSeconds * (1 + 1e-6) ? Bottleneck::load
                                                                                             : Bottleneck::path;
}

// The longest time in which no more than an eighth of the cores, or one task, is busy.
RunAnalysis::SerialStretch serialStretchOf(const RunAnalysis& analysis, const std::vector<CommittedSpan>& spans) {
    const Scenario& scenario = *analysis.run->scenario;
    std::map<double, double> changes;  // of the busy cores
    for (std::size_t task = 0; task < spans.size(); ++task) {
        if (spans[task].finish.isNever()) continue;
        changes[spans[task].start.seconds()] += exactJobCores(*scenario.graph, TaskId(task));
        changes[spans[task].finish.seconds()] -= exactJobCores(*scenario.graph, TaskId(task));
    }
    const double few = std::max(1.0, scenario.platform->totalCores() / 8.0);
    RunAnalysis::SerialStretch longest;
    double busy = 0, begin = changes.empty() ? 0 : changes.begin()->first;
    for (const auto& [time, change] : changes) {
        if (busy > few) begin = time;
        if (time - begin > longest.end - longest.begin) longest = {begin, time};
        busy += change;
    }
    std::vector<std::pair<TaskId, double>> times;
    for (const ChainStep& step : analysis.path.chain)
        if (const CommittedSpan& span = spans[step.task.index()]; !span.finish.isNever())
            if (const double time = std::min(span.finish.seconds(), longest.end) - std::max(span.start.seconds(), longest.begin);
                time > 0)
                times.emplace_back(step.task, time);
    longest.tasks = times.size();
    longest.steps = timesBySteps(*scenario.graph, times);
    return longest;
}

// The longest recorded step on the critical path, if it takes a tenth of the run.
std::optional<RecordedStep> slowStepOf(const RunAnalysis& analysis, double makespan) {
    const Scenario& scenario = *analysis.run->scenario;
    if (!scenario.report.replay) return std::nullopt;
    std::map<std::string_view, std::string_view> kindsOnPath;  // by task
    for (const ChainStep& step : analysis.path.chain)
        kindsOnPath[scenario.graph->name(step.task)] = scenario.graph->kindName(scenario.graph->kind(step.task));
    std::optional<RecordedStep> slowest;
    for (RecordedStep step : scenario.report.replay->steps) {
        const auto kind = kindsOnPath.find(step.task);
        if (kind == kindsOnPath.end()) continue;
        for (const Speedup& speedup : scenario.file.taskChanges.speedups)
            if (fitsPattern(speedup.tasks, step.task) || fitsPattern(speedup.tasks, kind->second) ||
                fitsPattern(speedup.tasks, step.name))
                step.seconds /= speedup.factor;
        if (step.seconds > (slowest ? slowest->seconds : makespan / 10)) slowest = std::move(step);
    }
    return slowest;
}

double coresOfAllTasks(const Run& run) {
    double sum = 0;
    for (std::size_t task = 0; task < run.scenario->graph->taskCount(); ++task)
        sum += std::ceil(exactJobCores(*run.scenario->graph, TaskId(task)));
    return sum;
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
    for (StepTotal& step : analysis.loadSteps) step.longestSeconds /= exactJobCores(graph, step.longest);
    analysis.limit = analysis.run->scenario->work.isTimedByResponses() ? Bottleneck::arrivals
                                                                       : limitOf(analysis.path.total, measures.metrics());
    analysis.chainTime = analysis.path.total.beforeRelease + measures.metrics().criticalPathSeconds;
    constexpr std::uint32_t kLeastCoresToIdle = 4;
    if (analysis.limit <= Bottleneck::load && analysis.run->scenario->platform->totalCores() >= kLeastCoresToIdle)
        analysis.serial = serialStretchOf(analysis, spans);
    analysis.slowStep = slowStepOf(analysis, measures.metrics().makespan);
}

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
        // The tasks of a record may have been cut down to fit fewer cores, or have been split.
        double demand =
            std::max(coresOfAllTasks(*analysis_.run), analysis_.record ? coresOfAllTasks(*analysis_.record->replay) : 0);
        if (!analysis_.run->scenario->file.failures.empty()) demand *= 4;  // a share of the nodes may fail at every size
        // Larger sizes copy unequal nodes in turn, so only a part of them are of the fastest kind.
        if (nodeKindsOf(*analysis_.run->scenario->platform, true).size() > 1) demand *= own;
        const auto most = static_cast<std::uint32_t>(std::min<double>(demand, std::clamp(8 * own, kManyWorkers, kMostWorkers)));
        tried_[own] = analysis_.own;
        std::set<std::uint32_t> shown{own};
        for (const std::uint32_t count : {1U, own / 2, 2 * own, 4 * own, 8 * own})
            if (count > 0 && count < 2 * most && !(isLarge() && isOverloaded(count))) shown.insert(rounded(count));
        // Several runs are shown at their own sizes, and up to four times the largest.
        if (const std::vector<TaskContention::Record>& runs = analysis_.contention().runs; !runs.empty()) {
            const auto workersOf = [&](double cores) {
                return rounded(static_cast<std::uint32_t>(std::clamp(std::round(cores / analysis_.coresOf(1)), 1.0, 1e6)));
            };
            shown = {own};
            for (const TaskContention::Record& run : runs) shown.insert(workersOf(run.cores));
            for (const double times : {1.5, 2.0, 3.0, 4.0}) shown.insert(workersOf(times * runs.back().cores));
        }
        std::set<std::uint32_t> first = shown;
        if (isLarge()) first.erase(first.upper_bound(rounded(2 * own)), first.end());
        first.insert(rounded(most));
        // Tasks that slow each other may be fastest anywhere below that size.
        for (double count = most / 1.5; !analysis_.contention().steps.empty() && count > std::max(1.0, most / 64.0); count /= 1.5)
            first.insert(rounded(static_cast<std::uint32_t>(count)));
        if (Status done = simulate(first); !done) return done;
        if (Status done = findEnough(most < demand); !done) return done;
        if (const std::optional<WorkerPoint>& enough = analysis_.enough;
            enough && (analysis_.contention().runs.empty() || enough->workers <= *shown.rbegin())) {
            // One point beyond it shows that the curve is flat.
            const auto beyond = shown.upper_bound(std::max(enough->workers, own));
            shown.erase(beyond == shown.end() ? beyond : std::next(beyond), shown.end());
            shown.insert(enough->workers);
        }
        if (Status done = simulate(shown); !done) return done;
        for (const std::uint32_t count : shown)
            if (const std::optional<WorkerPoint>& point = tried_[count]) analysis_.curve.push_back(*point);
        for (WorkerPoint& point : analysis_.curve) addRange(point);
        addRange(analysis_.own);
        const Status added = addIndependentTimes();
        return added ? addTimesWithoutSlowdown() : added;
    }

private:
    // Each simulation takes long enough to be felt, so fewer sizes are tried.
    [[nodiscard]] bool isLarge() const { return analysis_.run->scenario->graph->taskCount() >= 50'000; }
    // So few workers cannot keep up with the arriving work, and their growing queue is slow to simulate.
    [[nodiscard]] bool isOverloaded(std::uint32_t count) const {
        const Run& run = *analysis_.run;
        return run.scenario->work.arrives && run.totals.busySeconds > analysis_.coresOf(count) * run.totals.lastCommit.seconds();
    }
    [[nodiscard]] std::vector<Setting> settingsOf(std::uint32_t count) const {
        return settingsOfSize(analysis_.run->scenario->file, *variants_.variation().cluster(nullptr), analysis_.settingOf(count));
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

    // Narrows the gap below the first sufficient size, to one worker or a tenth, and for a large run to a fifth. `isCapped`: the
    // tasks could use more than were tried.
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
            if (between >= enough || (isLarge() ? 5 : 10) * (enough - fewer) <= enough) {
                // A size near the largest that was tried does not show that the curve is flat.
                if (isCapped ? 2 * enough > largest : enough == largest && !tried_.rbegin()->second) analysis_.enough.reset();
                return Done{};
            }
            if (Status done = simulate({between}); !done) return done;
        }
    }

    // Beyond one record, more workers may gain nothing. A replay that misses its record may be as far off at any size.
    void addRange(WorkerPoint& point) const {
        const double cores = analysis_.coresOf(point.workers);
        const std::optional<ReplayedRecord>& record = analysis_.record;
        point.isBestCase = isBestCase(*analysis_.run->scenario, cores);
        if (!record || !(record->replayed() > 0)) return;
        const Prediction real =
            errorOfRecords(*analysis_.run->scenario, *record, analysis_.coresOf(1)).predict(point.time, point.workers);
        const bool misfits = analysis_.contention().runs.empty() && isMisfit(record->recorded(), record->replayed());
        point.range = {
            std::min({real.low, point.time, misfits ? point.time * record->recorded() / record->replayed() : HUGE_VAL}),
            std::max(real.high, point.isBestCase ? record->recorded() : 0)};
    }

    // Tasks take as long as in the smallest run where the cluster seems to be of that size.
    Status addTimesWithoutSlowdown() {
        const TaskContention& contention = analysis_.contention();
        if (contention.runs.empty() || contention.steps.empty()) return Done{};
        const double load = relativeLoad(contention, contention.runs.front().cores);
        std::vector<AnalysisVariants::Variant> all;
        for (const WorkerPoint& point : analysis_.curve) {
            std::vector<Setting>& settings = all.emplace_back(AnalysisVariants::Variant{point.settings}).settings;
            settings.insert(
                settings.end(),
                {{"contention.most", "0"},
                 {"contention.runs", "[]"},
                 {"contention.cores", std::to_string(std::lround(std::max(1.0, analysis_.coresOf(point.workers) / load)))}});
        }
        const auto outcomes = variants_.simulate(all);
        if (!outcomes) return outcomes.error();
        for (std::size_t i = 0; i < all.size(); ++i)
            if (const std::optional<AnalysisVariants::Outcome>& outcome = (*outcomes)[i])
                analysis_.curve[i].timeWithoutSlowdown = std::min(outcome->time, analysis_.curve[i].time);
        return Done{};
    }

    Status addIndependentTimes() {
        if (!analysis_.run->scenario->report.assumesDependencies()) return Done{};
        std::vector<AnalysisVariants::Variant> all;
        all.reserve(analysis_.curve.size());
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

}  // namespace

Message workersPhrase(std::uint32_t count, RunAnalysis::Unit unit) {
    return Message("%1 %select{%plural{worker|workers}1|%plural{node|nodes}1|%plural{core|cores}1}2",
                   {count, static_cast<int>(unit)});
}

Message RunAnalysis::sizeOfCores(std::uint32_t cores) const {
    const double workers = cores / coresOf(1);
    return workers == std::round(workers) ? workersPhrase(static_cast<std::uint32_t>(workers), unit)
                                          : workersPhrase(cores, Unit::cores);
}

Improvement changeOfWorkers(const WorkerPoint& point, const RunAnalysis& analysis) {
    const Scenario& scenario = *analysis.run->scenario;
    const Message size = workersPhrase(point.workers, analysis.unit);
    const std::string option =
        scenario.report.replay && analysis.unit == RunAnalysis::Unit::workers ? scenario.report.replay->workersOption : "";
    const Message detail = option.empty() ? point.keptNodes : Message::verbatim(option + " " + std::to_string(point.workers));
    return {Message("Use %1", {detail.empty() ? size : Message("%1 (%2)", {size, detail})}),
            point.settings,
            {},
            point.time,
            isBestCase(scenario, analysis.coresOf(point.workers)) ||
                (!option.empty() && analysis.contention().cores == 0 && point.workers > scenario.report.replay->cores)};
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
    analysis.record = request.record ? request.record : replayedRecordOf(*scenario, *imports, progress);
    if (analysis.record) analysis.misfit = misfitOfRecords(*scenario, *analysis.record);
    // One of several recorded nodes stays a node.
    const Platform* recorded = analysis.record ? analysis.record->replay->scenario->platform.get() : nullptr;
    const bool isOneCoreOfMany =
        size.nodes == 1 && size.cores == 1 && recorded != nullptr && recorded->nodeCount() == 1 && recorded->totalCores() > 1;
    const bool countsCores = isOneCoreOfMany || (size.workersAreCores() && (recorded == nullptr || recorded->nodeCount() == 1 ||
                                                                            recorded->nodeCount() == recorded->totalCores()));
    analysis.sizePath = isOneCoreOfMany                          ? kClusterCores
                        : size.workersAreCores() && !countsCores ? kClusterNodes
                                                                 : kClusterWorkers;
    analysis.unit = countsCores                                  ? RunAnalysis::Unit::cores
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
    if (!analysis.contention().runs.empty()) {
        Result<std::vector<SlowedStep>> slowed = slowedStepsOf(scenario->file, *imports);
        if (!slowed) return slowed.error();
        analysis.slowedSteps = std::move(*slowed);
    }
    if (const Result<MeasureValue> mean = scenario->work.kind == WorkKind::jobs ? run->measures.value("meanWait") : Error{}) {
        analysis.waits = {mean->value, run->measures.value(kQueueWait)->value};
        if (scenario->recorded) analysis.recordedWaits = waitSplitOf(request.past ? request.past : scenario, *imports);
        analysis.recordedNodes = request.past ? request.past->platform->nodeCount() : 0;
    }
    WorkerCurve curve(analysis, variants, countsCores ? 1 : size.nodeStep, price);
    analysis.own = curve.pointOf(countsCores ? size.cores : size.nodes, *outcome);
    if (const Status traced = curve.trace(); !traced) return traced.error();
    if (const Status found = findChanges(analysis, variants); !found) return found.error();
    return analysis;
}

Result<RunAnalysis> analyzeInput(ScenarioInput input, AnalysisRequest request, const Caller& caller, const Progress& progress) {
    Overrides& overrides = request.overrides;
    if (!overrides.imports) overrides.imports = input.imports ? input.imports : std::make_shared<ImportCache>();
    overrides.keepsFastestNodes = true;
    std::optional<RunComparison> comparison;
    if (!request.also.empty()) {
        Result<JoinedRuns> joined = joinRuns(std::move(input), request.also, overrides, caller, progress);
        if (!joined) return joined.error();
        input = std::move(joined->input);
        if (joined->records.front().recorded() > 0) request.record = joined->records.front();
        if (joined->contention.empty())
            comparison = compareRecords(joined->records);
        else
            overrides.settings.insert(overrides.settings.begin(), joined->contention);
    }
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
    if (!analysis) return analysis.error().in(path);
    if (comparison && !request.price.empty())
        caller.warn(Message("the comparison of runs shows no cost; %1 counts only for JSON", {caller.option("price")}));
    analysis->comparison = std::move(comparison);
    return analysis;
}

}  // namespace loom
