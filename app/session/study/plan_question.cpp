#include "app/session/study/plan_question.h"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <set>

#include "app/session/document/scenario_numbers.h"
#include "app/words/scheduler_text.h"
#include "app/words/text.h"
#include "core/import/importer.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload_sources.h"
#include "core/tournament/tournament.h"
#include "core/trace/metrics.h"
#include "sim/session/session.h"
#include "sim/sweep/axis.h"

namespace loom {

namespace {

constexpr double kWorkPerPoint = 400'000;  // tasks, edges and nodes of all its nights: about a second

PlanInputs defaultInputs(const PlanBasis& basis, double makespan, std::size_t size) {
    const ClusterMeasures& cluster = basis.cluster;
    const double nodes = cluster.nodes, step = cluster.nodeStep;
    PlanInputs inputs{.deadline = roundedUpTime(makespan * 1.05),
                      .nodes = nodes,
                      .bandwidth = cluster.bandwidth,
                      .cores = std::max<double>(cluster.cores, basis.leastCores),
                      .memory = cluster.memory,
                      .mttf = cluster.mttf,
                      .mttr = cluster.mttf > 0 ? cluster.mttr : roundedUpTime(makespan / 10)};
    for (const double nights : {5, 20, 100, 200, 500, 1000})
        if (nights == 5 || nights * static_cast<double>(size) <= kWorkPerPoint) inputs.mostNights = nights;
    inputs.axis = {kClusterNodes, kPlanNodes, std::max(1.0, std::floor(nodes / step / 2)) * step, std::max(2 * nodes, 8.0)};
    inputs.schedulers = splitList(kUsualSchedulers);
    const std::string own = schedulersInUse(*basis.file).front().text();
    std::erase(inputs.schedulers, own);
    inputs.schedulers.insert(inputs.schedulers.begin(), own);
    return inputs;
}

// A run squeezes an imported task that is too wide onto one node, for the same time. A plan must not, so the files are asked.
void readDemands(PlanBasis& basis, const TaskGraph& graph) {
    const auto fit = [&](const TaskGraph& tasks) {
        for (const double cores : tasks.coreCounts())
            basis.leastCores = std::max(basis.leastCores, std::min(cores, kMostClusterCores));
    };
    fit(graph);
    for (std::size_t task = 0; task < graph.taskCount(); ++task)
        basis.taskMemory = std::max(basis.taskMemory, graph.memory(TaskId(task)));
    forEachWorkloadSource(*basis.file, [&](const WorkloadSource& source, const std::string&) {
        const auto* reference = std::get_if<FileReference>(&source);
        if (reference == nullptr) return;
        const Result<ImportedWorkload> read =
            importWorkload((std::filesystem::path(basis.file->baseFolder) / reference->path).string(), reference->assume);
        if (!read) return;
        if (!read->spansNodes) fit(*read->graph);
        basis.importWarnings.insert(basis.importWarnings.end(), read->warnings.begin(), read->warnings.end());
    });
}

// The nearest of 1, 2 and 5 times a power of ten.
double nearestOneTwoFive(double value) {
    const double power = std::pow(10, std::floor(std::log10(value))), digit = value / power;
    return power * (digit < 1.42 ? 1 : digit < 3.17 ? 2 : digit < 7.08 ? 5 : 10);
}

// Both ends and round values between: in equal ratios over a wide range, else in equal steps.
std::set<double> spreadValues(double from, double to, std::size_t count, Dimension dimension) {
    const bool wide = from > 0 && to >= 20 * from;
    const double shown = dimension == Dimension::bandwidth ? 8 : 1;  // round in bit/s
    std::set<double> values{from, to};
    for (std::size_t i = 1; i + 1 < count; ++i) {
        const double part = static_cast<double>(i) / static_cast<double>(count - 1);
        double value = wide ? from * std::pow(to / from, part) : from + (to - from) * part;
        if (wide) value = dimension == Dimension::time ? roundedUpTime(value) : nearestOneTwoFive(value * shown) / shown;
        values.insert(std::clamp(value, from, to));
    }
    return values;
}

}  // namespace

double roundedUpTime(double seconds) {
    const double unit = seconds > 72'000 ? 86'400 : seconds > 3000 ? 3600 : seconds > 100 ? 60 : 1;
    const double value = std::clamp(seconds, 1e-6, 8e8) / unit, power = std::pow(10, std::floor(std::log10(value)));
    for (const double digits : {1.0, 1.2, 1.5, 2.0, 2.5, 3.0, 4.0, 5.0, 6.0, 8.0})
        if (digits * power >= value * (1 - 1e-9)) return settingNumber(settingText(digits * power * unit));
    return 10 * power * unit;
}

std::string settingText(double value) { return formatNumber(value, 12); }
double settingNumber(const std::string& text) { return toQString(text).toDouble(); }

Result<PlanBasisPtr> planBasisOf(const std::shared_ptr<const ScenarioFile>& file, const Progress& progress) {
    const Result<ScenarioPtr> scenario = resolveScenario(*file);
    if (!scenario) return scenario.error();
    const Result<ClusterMeasures> cluster = measureCluster(*file);
    if (!cluster) return cluster.error();
    RunControl control;
    control.progress.isPartOf(progress);
    const Result<RunPtr> run = simulate(*scenario, control, {}, RecordDetail::none);
    if (!run) return run.error();
    const Time end = (*run)->totals.lastCommit;
    const double makespan = end > Time::zero() ? end.seconds() : 1;
    const TaskGraph& graph = *(*scenario)->graph;
    PlanBasis basis{file,
                    std::make_shared<const ScenarioVariation>(*file),
                    *cluster,
                    graph.taskCount(),
                    (*scenario)->platform->totalCores(),
                    roundedUpTime(2 * makespan * cluster->nodes)};
    readDemands(basis, graph);
    basis.longestChain = computeMetrics(**run).criticalPathSeconds;
    basis.defaults = defaultInputs(basis, makespan, graph.taskCount() + graph.edgeCount() + cluster->nodes);
    return std::make_shared<const PlanBasis>(std::move(basis));
}

PlanInputs withNewDefaults(PlanInputs inputs, const PlanInputs& before, const PlanBasis& basis) {
    const PlanInputs& now = basis.defaults;
    for (const auto number : {&PlanInputs::deadline, &PlanInputs::nodes, &PlanInputs::bandwidth, &PlanInputs::mttf,
                              &PlanInputs::mttr, &PlanInputs::mostNights, &PlanInputs::cores, &PlanInputs::memory})
        if (inputs.*number == before.*number) inputs.*number = now.*number;
    if (inputs.schedulers == before.schedulers) inputs.schedulers = now.schedulers;
    const auto gone = [&](const PlanAxis& axis) { return defaultAxis(axis.path, inputs, basis).path.empty(); };
    if (inputs.axis == before.axis || gone(inputs.axis)) inputs.axis = now.axis;
    if (gone(inputs.second) || inputs.second.path == inputs.axis.path) inputs.second = {};
    return inputs;
}

PlanAxis defaultAxis(const std::string& path, const PlanInputs& inputs, const PlanBasis& basis) {
    const auto within = [&](const NumberRange& range, double from, double to) {
        return PlanAxis{path, range, std::clamp(range.whole ? std::ceil(from) : from, range.low, range.high),
                        std::clamp(to, range.low, range.high)};
    };
    if (path.empty() || path == kPlanScheduler) return {path};
    if (path == kClusterNodes) return basis.defaults.axis;
    if (path == kClusterBandwidth) return within(kPlanBandwidth, inputs.bandwidth / 10, inputs.bandwidth * 10);
    if (path == kClusterMttf) {
        const double mttf = inputs.mttf > 0 ? inputs.mttf : basis.noticeableMttf;
        return within(kPositiveTime, roundedUpTime(mttf / 4), roundedUpTime(mttf * 16));
    }
    const std::optional<ScenarioNumber> number = findNumber(*basis.file, path);
    if (!number) return {};
    if (path == "platform.cores" && basis.leastCores > 1) {
        NumberRange fitting = kPlanCores;
        fitting.low = basis.leastCores;
        return within(fitting, basis.leastCores, 4 * inputs.cores);
    }
    const double value = number->value.value_or(0);
    if (value > 0 && std::isfinite(value))
        return within(number->range, value / 2, value * 2 + (number->range.whole && value < 4 ? 2 : 0));
    switch (number->range.dimension) {
        case Dimension::time:
            return within(number->range, 0, inputs.deadline);
        case Dimension::number:
            return within(number->range, 0, 8);
        default:
            return within(number->range, 1e8, 1e10);
    }
}

std::vector<std::string> axisValues(const PlanAxis& axis, std::size_t most, const PlanInputs& inputs, const PlanBasis& basis) {
    if (axis.path.empty()) return {};
    if (axis.path == kPlanScheduler) return inputs.schedulers;
    const auto [from, to] = std::minmax(axis.from, axis.to);
    const double step = axis.path == kClusterNodes ? basis.cluster.nodeStep : 1, steps = (to - from) / step;
    std::set<double> values;
    if (axis.range.whole && steps + 1 <= static_cast<double>(most))
        for (int i = 0; i <= static_cast<int>(steps); ++i) values.insert(from + i * step);
    else
        values = spreadValues(from, to, most >= 13 ? 13 : 7, axis.range.dimension);
    std::vector<std::string> texts;
    for (const double value : values)
        texts.push_back(settingText(axis.range.whole ? std::ceil(value / step - 1e-9) * step + 0.0 : value));
    texts.erase(std::unique(texts.begin(), texts.end()), texts.end());
    return texts;
}

Result<std::vector<std::string>> readSchedulerList(const QString& list) {
    std::vector<std::string> schedulers;
    for (const std::string& part : splitList(list.toStdString())) {
        const Result<Spec> spec = readScheduler(toQString(part).trimmed());
        if (!spec) return spec.error();
        if (std::ranges::count(schedulers, spec->text()) == 0) schedulers.push_back(spec->text());
    }
    if (schedulers.empty() || schedulers.size() > kMostPlanRows)
        return failure("expected 1 to " + std::to_string(kMostPlanRows) + " schedulers, found " +
                       std::to_string(schedulers.size()));
    return schedulers;
}

PlanPoint planPoint(const PlanInputs& inputs, const PlanBasis& basis, const PlanPoint& varied) {
    const ClusterMeasures& own = basis.cluster;
    const auto isVaried = [&](const char* path) { return std::ranges::count(varied, path, &Setting::path) > 0; };
    PlanPoint point;
    const auto set = [&](const char* path, double value, double unchanged) {
        if (value != unchanged && !isVaried(path)) point.push_back({path, settingText(value)});
    };
    if (!inputs.variesPlatform()) {
        set(kClusterNodes, inputs.nodes, own.nodes);
        set(kClusterBandwidth, inputs.bandwidth, own.bandwidth);
    }
    if (!inputs.variesNode("cores")) set(kClusterCores, inputs.cores, own.cores);
    if (!inputs.variesNode("memory")) set(kClusterMemory, inputs.memory, own.memory);
    set(kClusterMttf, inputs.mttf, own.mttf);
    if (inputs.mttf > 0 || isVaried(kClusterMttf)) {
        set(kClusterMttr, inputs.mttr, own.mttr);
        // Nodes that fail faster than tasks end would never let a night finish. A power of ten keeps the cache across deadlines.
        const double limit = std::pow(10, std::ceil(std::log10(10 * std::max(inputs.deadline, basis.defaults.deadline))));
        if (basis.file->until.isNever()) set("until", std::min(limit, 9e9), 0);
    }
    if (!inputs.scheduler.empty() && !isVaried(kPlanScheduler)) point.push_back({kPlanScheduler, inputs.scheduler});
    point.insert(point.end(), varied.begin(), varied.end());
    return point;
}

Result<ScenarioFile> nightScenario(const PlanBasis& basis, PlanPoint point, std::size_t night) {
    std::optional<Spec> scheduler;
    if (const auto chosen = std::ranges::find(point, kPlanScheduler, &Setting::path); chosen != point.end()) {
        const Result<Spec> spec = parseSpec(chosen->value);
        if (!spec) return spec.error();
        scheduler = *spec;
        point.erase(chosen);
        for (const Setting& setting : point)
            if (setting.path.starts_with("scheduler.") || setting.path.find(".scheduler.") != std::string::npos)
                return failureAt(setting.path, "belongs to the scenario's own scheduler");
    }
    Result<ScenarioFile> file = basis.variation->with(point);
    if (!file) return file;
    if (scheduler) useScheduler(*file, *scheduler);
    file->seed += night;
    return file;
}

}  // namespace loom
