#include "core/results/measures/measures.h"

#include <algorithm>
#include <cctype>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/extension/core_feature.h"
#include "core/results/bill/bill_text.h"
#include "core/results/measures/own_metric.h"
#include "core/results/measures/task_statistic.h"
#include "core/results/trace/metrics/device_usage.h"
#include "core/results/trace/metrics/workload_figures.h"
#include "core/scenario/cluster/check_devices.h"
#include "core/scenario/managed_nodes.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_text.h"

namespace loom {
namespace {

constexpr MeasureDef kWorkloadMetrics[]{{"firstStart", Text(), MeasureUnit::seconds, Better::less},
                                        {"end", Text(), MeasureUnit::seconds, Better::less},
                                        {"response", Text(), MeasureUnit::seconds, Better::less},
                                        {"coreSeconds", Text(), MeasureUnit::coreSeconds, Better::less},
                                        {"share", Text(), MeasureUnit::share, Better::neither}};

// The metrics of the system, the programs and the workloads. Those that cannot be `wanted` may be left out, unless it is empty.
void visitPartMetrics(const Run& run, std::string_view wanted, const MetricVisitor& visit) {
    const auto ofSystem = [&](const char* part, const Figure& figure) {
        if (wanted.empty() || wanted.ends_with(figure.name))
            visit(part, systemMetric(*run.scenario->system, figure), figure.value);
    };
    for (const Figure& each : run.systemFigures) ofSystem("system", each);
    if (run.scenario->system != nullptr && (wanted.empty() || wanted.starts_with("formula.")))  // formulas are slow to evaluate
        for (const ExpectedFigure& law : applicableLaws(*run.scenario->system)) ofSystem("formula", law.figure);
    const auto programs =
        run.scenario->population != nullptr ? std::span(run.scenario->population->programs) : std::span<const ProgramInstance>();
    for (std::size_t p = 0; p < std::min(programs.size(), run.figures.size()); ++p)
        for (const Figure& each : run.figures[p]) {
            const MeasureDef metric = declarationOf(programs[p].program->words.figures, each.name);
            visit(programs[p].name, {figureKey(each.name).c_str(), {}, metric.unit, metric.better}, each.value);
        }
    for (const WorkloadFigures& each : workloadFigures(run)) {
        const std::optional<double> values[]{each.firstStart, each.end, each.response, each.coreSeconds, each.share};
        for (std::size_t i = 0; i < std::size(kWorkloadMetrics); ++i) {
            MeasureDef metric = kWorkloadMetrics[i];
            metric.needs = Text("a workload that got so far");
            visit(each.name, metric, values[i]);
        }
    }
}

// Explains why a metric that the run's system defines has no value; empty for any other name.
Message absentFigure(const Run& run, std::string_view name) {
    if (run.scenario->system == nullptr) return {};
    for (const MeasureDef& words : run.scenario->system->system->words.figures) {
        const std::string own = words.name;
        const Message lacks("this run has no '%1'", {name});
        if (name == own) return Message("%1; the system's metric is called 'system.%2'", {lacks, own});
        if (name == "system." + own) return Message("%1: %2 has no value in it", {lacks, words.title});
        if (name == "formula." + own) return Message("%1: no formula fits; 'clusterloom formulas' lists those that do", {lacks});
    }
    return {};
}

}  // namespace

RunMeasures::RunMeasures(const Run& run, std::optional<ResponseTimes> counted, std::optional<AnswerCounts> answers)
    : run_(&run), responses_(counted), answers_(answers) {}

const Metrics& RunMeasures::metrics() const {
    if (!metrics_) metrics_ = computeMetrics(*run_, responses_);
    return *metrics_;
}

const std::optional<ResponseTimes>& RunMeasures::responses() const {
    if (run_->detail != RecordDetail::none) (void)metrics();  // the same pass over the records gives both
    return responses_;
}

Result<MeasureValue> RunMeasures::value(std::string_view name) const {
    const auto answer = [name](std::optional<double> found, MeasureUnit unit, Text needs) -> Result<MeasureValue> {
        if (!found) return failure("this run has no '%1': that needs %2", {name, needs});
        return MeasureValue{*found, unit};
    };
    if (describesOnlyWorkers(*run_->scenario, name))
        return failure(
            "'%1' would describe the workers of the replicas; requests have metrics such as 'system.throughput' and "
            "'system.p99Latency'",
            {name});
    if (const MeasureDef* measure = findMeasure(name)) {
        const std::optional<double> found = measure->read(*this);
        const Message absent = found ? Message() : absentFigure(*run_, name);
        return absent.empty() ? answer(found, measure->unit, measure->needs) : failure(absent);
    }
    if (const std::optional<TaskStatistic> statistic = parseTaskStatistic(name)) {
        const bool ofResponse = statistic->quantity == TaskQuantity::response;
        if (ofResponse && !statistic->share) return value("meanResponse");
        if (ofResponse && statistic->share == 0.99) return value("p99Response");
        return answer(statisticOf(jobs(), *statistic), declaredMetric(std::string(name), nullptr).unit,
                      Text("the records of a finished task"));
    }
    if (const std::optional<OwnMetric> own = OwnMetric::named(name)) {
        const Result<double> found = own->valueOf(*run_);
        return found ? Result<MeasureValue>(MeasureValue{*found, MeasureUnit::number}) : found.error();
    }
    std::optional<Result<MeasureValue>> ofPart;
    const MetricVisitor keep = [&](const std::string& part, const MeasureDef& metric, std::optional<double> found) {
        if (!ofPart && name == part + "." + metric.name) ofPart = answer(found, metric.unit, metric.needs);
    };
    visitPartMetrics(*run_, name, keep);
    if (!ofPart) callEach(coreFeatures(), &CoreFeature::addPartMetrics, *this, keep);
    if (ofPart) return *ofPart;
    if (const Message absent = absentFigure(*run_, name); !absent.empty()) return failure(absent);
    return failure(unknownWord(Message("metric"), name, names()));
}

std::vector<std::string> RunMeasures::names() const {
    std::vector<std::string> all = measureNames();
    const MetricVisitor add = [&](const std::string& part, const MeasureDef& metric, auto) {
        all.push_back(part + "." + metric.name);
    };
    visitPartMetrics(*run_, {}, add);
    callEach(coreFeatures(), &CoreFeature::addPartMetrics, *this, add);
    return all;
}

std::optional<double> RunMeasures::listed(const MeasureDef& measure) const {
    if (measure.listing == MeasureListing::onRequest || describesOnlyWorkers(*run_->scenario, measure.name)) return std::nullopt;
    if (measure.listing == MeasureListing::forJobs && !hasJobTimes(*run_->scenario)) return std::nullopt;
    if (measure.listing == MeasureListing::forBills && !isBilled(*run_->scenario)) return std::nullopt;
    if (measure.listing == MeasureListing::forTries && !triesMatter(run_->scenario->file)) return std::nullopt;
    const std::optional<double> value = measure.read(*this);
    return measure.listing == MeasureListing::ifAny && value == 0 ? std::nullopt : value;
}

std::span<const JobTime> RunMeasures::jobs() const {
    if (!jobs_) jobs_ = jobTimes(*run_);
    return *jobs_;
}

const JobCounts& RunMeasures::counts() const {
    if (!counts_) counts_ = jobCounts(*run_);
    return *counts_;
}

const PathSplit& RunMeasures::pathSplit() const {
    if (!pathSplit_) pathSplit_ = pathSplitOf(*run_);
    return *pathSplit_;
}

const TaskFates& RunMeasures::fates() const {
    if (!fates_) fates_ = taskFates(*run_);
    return *fates_;
}

const DeviceUsage* RunMeasures::devices() const {
    if (!devices_ && run_->detail != RecordDetail::none && recordsDevicePhases(*run_->scenario))
        devices_ = std::make_shared<const DeviceUsage>(deviceUsageOf(*run_));
    return devices_.get();
}

const Bill* RunMeasures::bill() const {
    if (!bill_) bill_ = billOf(*run_);
    return bill_ ? &*bill_ : nullptr;
}

std::string unitSymbol(MeasureUnit unit, const Scenario& scenario) {
    return unit == MeasureUnit::money ? currencyOf(scenario) : unitSymbol(unit);
}

std::string unitSymbol(MeasureUnit unit, const Scenario& scenario, std::string_view name) {
    return unit == MeasureUnit::money ? currencyOfMeasure(scenario, name) : unitSymbol(unit);
}

std::string currencyOfMeasure(const Scenario& scenario, std::string_view name) {
    const bool isOfSystem = name.starts_with("system.") || name.starts_with("formula.");
    return scenario.system != nullptr && isOfSystem ? scenario.system->currency : currencyOf(scenario);
}

std::string formatMeasure(MeasureValue measure, const std::string& currency) {
    switch (measure.unit) {
        case MeasureUnit::money:
            return formatMoney(measure.value, currency);
        case MeasureUnit::joules:
            return formatEnergy(measure.value);
        case MeasureUnit::watts:
            return formatPower(measure.value);
        case MeasureUnit::grams:
            return formatCarbon(measure.value);
        case MeasureUnit::seconds:
            return formatQuantity(measure.value, Dimension::time);
        case MeasureUnit::bytes:
            return formatQuantity(measure.value, Dimension::bytes);
        case MeasureUnit::share:
            return formatNumber(100 * measure.value, 3) + " %";
        case MeasureUnit::count:
        case MeasureUnit::number:
            return formatNumber(measure.value, 4);
        default:
            return formatNumber(measure.value, 4) + " " + unitSymbol(measure.unit);
    }
}

std::string formatMeasure(MeasureValue measure, const Scenario& scenario) { return formatMeasure(measure, currencyOf(scenario)); }

bool recordsCriticalPath(const Run& run) {
    return run.detail == RecordDetail::full || (run.detail == RecordDetail::tasks && run.totals.transfers == 0);
}

RecordDetail detailToMeasure(const Scenario& scenario, std::string_view name) {
    if (scenario.system != nullptr && (name.starts_with("system.") || name.starts_with("formula."))) return RecordDetail::none;
    if (const auto detail = firstAnswer(coreFeatures(), &CoreFeature::detailToMeasure, scenario, name)) return *detail;
    if (OwnMetric::named(name)) return RecordDetail::full;
    const MeasureDef* measure = findMeasure(name);
    return measure != nullptr && measure->detail != nullptr ? measure->detail(scenario) : RecordDetail::tasks;
}

const MeasureDef* findMeasure(std::string_view nameOrAlias) {
    for (const MeasureDef& measure : measureTable())
        if (measure.isCalled(nameOrAlias)) return &measure;
    return nullptr;
}

const MeasureDef* findPartMetric(std::span<const MeasureDef> metrics, const std::string& key) {
    for (const MeasureDef& metric : metrics)
        if (key == figureKey(metric.name) || fitsPattern(metric.name, key)) return &metric;
    return nullptr;
}

MeasureDef declaredMetric(const std::string& name, const Scenario* scenario) {
    const auto unnamed = [](const MeasureDef* metric) {
        return metric != nullptr ? MeasureDef{"", {}, metric->unit, metric->better} : MeasureDef();
    };
    if (const MeasureDef* metric = findMeasure(name)) return unnamed(metric);
    if (const std::optional<TaskStatistic> statistic = parseTaskStatistic(name))
        return {"", {}, statistic->quantity <= TaskQuantity::response ? MeasureUnit::seconds : MeasureUnit::number, Better::less};
    if (const std::optional<OwnMetric> own = OwnMetric::named(name)) return {"", {}, MeasureUnit::number, own->better()};
    const std::size_t dot = name.rfind('.');
    if (dot == std::string::npos) return {};
    const std::string part = name.substr(0, dot), key = name.substr(dot + 1);
    if (part == "system" || part == "formula") {
        // A rival may have a metric that the scenario's own system lacks.
        std::optional<MeasureDef> metric =
            scenario != nullptr && scenario->system ? findSystemMetric(*scenario->system->system, key) : std::nullopt;
        for (const System& system : systemRegistry())
            if (!metric) metric = findSystemMetric(system, key);
        if (metric) return unnamed(&*metric);
    }
    if (scenario == nullptr) return {};
    const auto metrics = firstAnswer(coreFeatures(), &CoreFeature::metricsOfPart, *scenario, part);
    return unnamed(metrics ? findPartMetric(*metrics, key) : findPartMetric(kWorkloadMetrics, key));
}

std::vector<std::string> measureNames() {
    std::vector<std::string> all;
    for (const MeasureDef& measure : measureTable()) {
        all.emplace_back(measure.name);
        if (!measure.alias.empty()) all.emplace_back(measure.alias);
    }
    return all;
}

Status checkMeasureName(const Scenario& scenario, const std::string& name) {
    if (parseTaskStatistic(name)) return Done{};
    if (const std::optional<OwnMetric> own = OwnMetric::named(name)) return own->check();
    std::vector<std::string> known = measureNames();
    if (const std::size_t dot = name.rfind('.'); dot != std::string::npos) {
        const auto metrics = firstAnswer(coreFeatures(), &CoreFeature::metricsOfPart, scenario, name.substr(0, dot));
        if (!metrics || findPartMetric(*metrics, name.substr(dot + 1)) != nullptr) return Done{};
        known.clear();
        for (const MeasureDef& metric : *metrics) known.push_back(name.substr(0, dot + 1) + figureKey(metric.name));
    }
    return ranges::find(known, name) != known.end() ? Status(Done{}) : failure(unknownWord(Message("metric"), name, known));
}

bool statesJobFacts(const TaskGraph& graph) {
    return graph.userCount() > 0 || graph.queueCount() > 0 || graph.hasDeadlines() || statesEstimates(graph);
}

std::optional<double> plannedSeconds(const Run& run) {
    const std::size_t tasks = run.scenario->graph->taskCount();
    if (run.world != WorldKind::simulated || run.plan.empty() || run.plan.size() < tasks) return std::nullopt;
    if (run.scenario->members.size() > 1) {  // the parts of one workload's tasks may outnumber the unplanned tasks of another
        std::vector<bool> planned(tasks);
        for (const Placement& placement : run.plan) planned[placement.task.index()] = true;
        if (ranges::find(planned, false) != planned.end()) return std::nullopt;
    }
    const Time end = plannedMakespan(run.plan);
    return end.isNever() ? std::nullopt : std::optional(end.seconds());
}

std::string figureKey(const std::string& name) {
    std::string key;
    bool begins = false;
    for (const char c : name) {
        if (std::isalnum(static_cast<unsigned char>(c)) == 0) {
            begins = !key.empty();
            continue;
        }
        key += begins ? static_cast<char>(std::toupper(static_cast<unsigned char>(c))) : c;
        begins = false;
    }
    return key;
}

bool describesOnlyWorkers(const Scenario& scenario, std::string_view name) {
    constexpr std::string_view kOfTasks[]{"throughput", "meanResponse", "p99Response",  "meanReady", "peakReady", "serialSeconds",
                                          "speedup",    "efficiency",   "criticalPath", "areaBound", "slr"};
    return !replicasOf(scenario).empty() && (ranges::count(kOfTasks, name) > 0 || parseTaskStatistic(name));
}

bool hasKeyMeasures(const Scenario& scenario) { return scenario.system != nullptr && !scenario.system->keyFigures.empty(); }

std::vector<std::string> keyMeasures(const Scenario& scenario) {
    std::vector<std::string> names;
    if (scenario.system == nullptr) return names;
    for (const std::string& figure : scenario.system->keyFigures) names.push_back("system." + figure);
    return names;
}

}  // namespace loom
