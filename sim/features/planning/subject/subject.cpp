#include "sim/features/planning/subject/subject.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <filesystem>

#include "core/base/draw_count.h"
#include "core/base/ranges.h"
#include "core/model/graph/job_cores.h"
#include "core/scenario/cluster/measured_cluster.h"
#include "core/scenario/cluster/node_kinds.h"
#include "core/scenario/input_kind.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/own_system.h"
#include "core/scenario/scheduler_choice.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "core/workloads/registry.h"
#include "sim/features/planning/subject/bounds.h"
#include "sim/features/planning/subject/calibrate/batch_model.h"
#include "sim/features/planning/subject/calibrate/past_replay.h"
#include "sim/features/planning/subject/resource_bound.h"
#include "sim/features/studies/sweep/unused_settings.h"
#include "sim/session/recorded_runs.h"
#include "sim/session/session.h"

namespace loom {

namespace {

// A run cuts an imported task that is too wide down to what there is, for the same time. A plan must not, so the files are asked.
void readDemandsOfTasks(PlanSubject& subject, const TaskGraph& graph) {
    const auto widest = [](const TaskGraph& tasks, bool whole) {
        double most = 1;
        for (std::size_t i = 0; i < tasks.taskCount(); ++i)
            most = std::max(most, std::ceil(whole ? exactJobCores(tasks, TaskId(i)) : tasks.exactCores(TaskId(i))));
        return most;
    };
    for (std::size_t task = 0; task < graph.taskCount(); ++task) {
        subject.taskMemory = std::max(subject.taskMemory, graph.memory(TaskId(task)));
        subject.arrivalSpan = std::max(subject.arrivalSpan, graph.release(TaskId(task)));
    }
    bool spans = false;
    forEachWorkloadSource(*subject.file, [&](const WorkloadSource& source, const std::string&) {
        if (const auto* drawn = std::get_if<Spec>(&source); drawn != nullptr && drawsBatchJobs(*drawn)) {
            subject.widestJob = std::max(subject.widestJob, widest(graph, true));
            spans = true;
        }
        const auto* reference = std::get_if<FileReference>(&source);
        if (reference == nullptr) return;
        const std::string path = (std::filesystem::path(subject.file->baseFolder) / reference->path).string();
        const Result<ImportedWorkload> read = subject.imports->read(path, reference->assume);
        if (!read) return;
        const bool inParts = read->spansNodes && !subject.scenario->platform->sharesCores();
        double& demand = inParts ? subject.widestJob : subject.leastCores;
        demand = std::max(demand, widest(*read->graph, read->spansNodes));
        spans = spans || inParts;
        subject.importWarnings.insert(subject.importWarnings.end(), read->warnings.begin(), read->warnings.end());
    });
    if (!spans) subject.leastCores = std::max(subject.leastCores, widest(graph, false));
    subject.leastCores = std::min(subject.leastCores, kMaxClusterCores);
}

bool hasAssumedCluster(const PlanSubject& subject) {
    const ScenarioFile& file = *subject.file;
    const auto* log = std::get_if<FileReference>(&file.workload);
    if (const auto* nodes = std::get_if<FileReference>(&file.platform)) return log != nullptr && nodes->path == log->path;
    const auto* given = std::get_if<Spec>(&file.platform);
    if (given == nullptr) return false;
    if (const std::optional<RecordedReplay>& replay = subject.scenario->report.replay; replay && *given == replay->platform)
        return true;
    std::optional<Spec> fitting = fittingPlatform(file);
    // Whoever states the cores of an instance has not said how many instances there are.
    if (const std::string* cores = given->find("cores"); fitting && cores != nullptr && countsInstances(subject))
        fitting->set("cores", *cores);
    if (*given == subject.scenario->report.cluster || *given == fitting) return true;
    if (const auto* work = std::get_if<Spec>(&file.workload); work != nullptr && *given == usualPlatformOfGenerator(*work))
        return true;
    Spec builder = *given;
    // A workflow that is opened alone gets the cores of its widest task.
    ranges::erase_if(builder.arguments, [&](const auto& argument) {
        return argument.first == "cores" && subject.cluster.cores == subject.leastCores && !countsInstances(subject);
    });
    return builder == std::get<Spec>(ScenarioFile{}.platform);
}

std::optional<Axis> statedAxisOf(const PlanSubject& subject) {
    const std::optional<ScenarioQuestion>& question = subject.file->question;
    if (!question || question->goal.empty() || !subject.variation->valueAt(question->slider)) return std::nullopt;
    return Axis{question->slider, question->values};
}

bool systemPays(const Scenario& scenario) { return scenario.system != nullptr && !scenario.system->currency.empty(); }

void readFiguresOfRun(PlanSubject& subject, const RunMeasures& measures) {
    if (measures.metrics().makespan > 0) subject.makespan = measures.metrics().makespan;
    subject.longestChain = measures.metrics().criticalPathSeconds;
    subject.killedJobs = jobCounts(measures.run()).killed;
    subject.ofPeople = asksPeople(*subject.file);
    subject.priced = !subject.file->billing.prices.empty() || systemPays(*subject.scenario);
    if (subject.priced) subject.currency = currencyOf(*subject.scenario);
    if (hasMeasuredTimes(*subject.file))
        subject.errorOfEnd = {.factor = 1 + errorOfMeanTime(*subject.file), .least = subject.file->taskChanges.setup};
    subject.defaultGoals = defaultGoalsOf(measures);
    subject.isSteadyLoad = !subject.ofPeople && loadPeriodOf(measures).has_value();
    subject.isJobQueue = isPlannedByWaits(*subject.scenario);
    const Scenario& scenario = *subject.scenario;
    if (const auto* log = std::get_if<FileReference>(&subject.file->workload);
        log != nullptr && subject.isSteadyLoad && scenario.recordedMakespan)
        subject.recordedStretch = std::max({*scenario.recordedMakespan, areaBound(*scenario.graph, *scenario.platform),
                                            resourceBound(*scenario.graph, *scenario.platform).seconds}) /
                                  (loadPeriodOf(measures).value_or(1) * log->assume.demand.total());
    if (subject.isSteadyLoad && hasWorkloadSource<Spec>(*subject.file)) subject.coreLoad = boundsOf(measures, subject).coreLoad;
    if (scenario.system == nullptr && !subject.hasClients)
        subject.roomyNodes = nodesWithRoom(scenario, subject.cluster, subject.isMixed);
    if (fitsPartitionsToCores(*subject.file)) {  // a larger cluster gets more and smaller partitions
        double items = 1;
        for (TaskId task(0); task.index() < scenario.graph->taskCount(); ++task.value)
            items = std::max<double>(items, scenario.graph->itemCount(task));
        subject.roomyNodes *= items;
        subject.longestChain /= items;
    }
    for (const std::string& name : measures.names())
        if (name.find('.') != std::string::npos)
            if (const Result<MeasureValue> figure = measures.value(name)) subject.partUnits[name] = figure->unit;
}

// The weights are about microseconds, and are fitted to the examples. A transfer costs more where many share the network. Random
// numbers stand for work outside the event loop, such as learning, unless they are those of requests.
std::size_t affordableRunsOf(const RunTotals& totals, std::uint64_t draws) {
    constexpr std::uint64_t kWorkOfSearch = 15'000'000, kTransfersToDouble = 8000, kOfDraw = 4;
    const std::uint64_t ofTransfers = totals.transfers + totals.transfers * totals.transfers / kTransfersToDouble;
    return kWorkOfSearch / (1 + totals.events / 2 + ofTransfers + kOfDraw * draws);
}

}  // namespace

Result<PlanSubject> planSubjectOf(const std::shared_ptr<const ScenarioFile>& file, const Progress& progress,
                                  const std::shared_ptr<ImportCache>& imports, const ScenarioPtr& resolved) {
    const Result<ScenarioPtr> scenario = resolved ? resolved : resolveScenario(*file, nullptr, *imports);
    if (!scenario) return scenario.error();
    RunControl control;
    control.progress.isPartOf(progress);
    const std::uint64_t drawsBefore = drawsOfThisThread();
    const Result<RunPtr> run = simulate(*scenario, control, {}, RecordDetail::tasks, Baseline::skipped);
    Result<PlanSubject> subject = run ? planSubjectOfRun(file, *run, imports) : run.error();
    if (subject && !subject->ofPeople && !hasRecordedWaits(**scenario))
        subject->affordableRuns =
            affordableRunsOf((*run)->totals, replicasOf(**scenario).empty() ? drawsOfThisThread() - drawsBefore : 0);
    if (const std::optional<ReplayedRecord> record = subject ? replayedRecordOf(**scenario, *imports, progress) : std::nullopt) {
        subject->misfit = misfitOfRecords(**scenario, *record);
        subject->errorOfEnd = errorOfRecords(**scenario, *record, std::max(1U, subject->cluster.cores));
    }
    return subject;
}

Result<PlanSubject> planSubjectOfRun(const std::shared_ptr<const ScenarioFile>& file, const RunPtr& run,
                                     const std::shared_ptr<ImportCache>& imports) {
    const Scenario& scenario = *run->scenario;
    PlanSubject subject{.file = file,
                        .scenario = run->scenario,
                        .run = hasPast(scenario) ? run : nullptr,
                        .variation = std::make_shared<const ScenarioVariation>(*file),
                        .imports = imports};
    const Result<MeasuredCluster>& cluster = subject.variation->cluster(imports.get());
    if (!cluster) return cluster.error();
    subject.cluster = cluster->measures;
    const std::vector<bool> isClient = clientNodes(scenario);
    subject.hasClients = ranges::count(isClient, true) > 0;
    subject.tasks = scenario.graph->taskCount();
    subject.cores = scenario.platform->totalCores();
    for (std::size_t n = 0; n < isClient.size() && !cluster->clients.empty(); ++n)
        if (isClient[n]) subject.cores -= scenario.platform->node(NodeId(n)).cores;
    subject.isMixed = !std::holds_alternative<Spec>(file->platform) &&
                      (nodeKindsOf(*scenario.platform, true).size() > 1 || !instanceTypesOf(scenario).empty());
    // A search for the best nodes would put the instances where the stated failures do not strike.
    if (countsInstances(subject) && !file->failures.crashes.empty()) subject.isMixed = false;
    readDemandsOfTasks(subject, *scenario.graph);
    readFiguresOfRun(subject, RunMeasures(*run));
    subject.statedAxis = statedAxisOf(subject);
    subject.assumesCluster = hasAssumedCluster(subject);
    if (systemPays(scenario) && subject.scenario->system->currency != subject.currency)
        return failureAt("system.currency", "the system pays in %1 and the prices are in %2; a plan needs one currency",
                         {subject.scenario->system->currency, subject.currency});
    return subject;
}

double recordedSpanOf(const PlanSubject& subject) {
    const Scenario& scenario = *subject.scenario;
    if (scenario.recordedMakespan) return *scenario.recordedMakespan;
    const auto* log = std::get_if<FileReference>(&subject.file->workload);
    return log != nullptr && scenario.recordedBegin ? subject.arrivalSpan * log->assume.demand.total() : 0;
}

std::optional<WallTime> recordEndOf(const PlanSubject& subject) {
    const std::optional<WallTime> begins = subject.scenario->begins();
    return begins && begins->dated ? std::optional(begins->plus(recordedSpanOf(subject))) : std::nullopt;
}

bool countsInstances(const PlanSubject& subject) {
    return subject.scenario != nullptr && !replicasOf(*subject.scenario).empty() &&
           replicasOf(*subject.scenario).front().size() == 1;
}

std::string unpricedServerOf(const PlanSubject& subject) {
    const Scenario& scenario = *subject.scenario;
    if (scenario.tariff == nullptr || !scenario.tariff->prices || scenario.tariff->prices->nodes.empty()) return {};
    const std::vector<bool> isClient = clientNodes(scenario);
    for (std::size_t n = 0; n < isClient.size(); ++n)
        if (const NodeInfo& node = scenario.platform->node(NodeId(n));
            node.cores > 0 && !node.person && !isClient[n] && scenario.tariff->priceOf(NodeId(n)) == nullptr)
            return node.name;
    return {};
}

double coresAt(const PlanSubject& subject, const PlanPoint& point) {
    return quantityAt(point, kClusterCores, Dimension::number,
                      quantityAt(point, "platform.cores", Dimension::number, std::max(1U, subject.cluster.cores)));
}

double leastNodesFor(const PlanSubject& subject, double cores) {
    const double step = subject.cluster.nodeStep;
    return std::max(1.0, std::ceil(subject.widestJob / std::max(cores, 1.0) / step)) * step;
}

RunWord runWordOf(const PlanSubject& subject, std::optional<WallTime> begins) {
    struct Span {
        double least, most;  // days
        RunWord word;
    };
    const double days = subject.arrivalSpan / kSecondsInDay;
    for (const Span& span :
         {Span{0.75, 1.25, RunWord::day}, {6, 8, RunWord::week}, {26, 34, RunWord::month}, {340, 390, RunWord::year}})
        if (span.least <= days && days <= span.most) return span.word;
    if (!begins || days > 1) return RunWord::run;
    const double hour = begins->secondsOfDay() / 3600;
    return hour >= 17 || hour < 4 ? RunWord::night : RunWord::day;
}

Result<ScenarioFile> scenarioOfRun(const PlanSubject& subject, PlanPoint point, std::size_t run) {
    std::optional<Spec> scheduler;
    const auto chosen = ranges::find(point, kPlanScheduler, &Setting::path);
    if (chosen != point.end() && !subject.file->workloads.empty()) {
        const Result<Spec> spec = parseSpec(chosen->value);
        if (!spec) return spec.error();
        scheduler = *spec;
        point.erase(chosen);
        for (const Setting& setting : point)
            if (setting.path.starts_with("scheduler.") || setting.path.find(".scheduler.") != std::string::npos)
                return failureAt(setting.path, "belongs to the scenario's own scheduler");
    }
    Result<ScenarioFile> file = subject.variation->with(point);
    if (!file) return file;
    if (scheduler) useScheduler(*file, *scheduler);
    file->seed += run;
    return file;
}

void warnOfSettingsUnusedInPlan(const PlanRequest& request, const PlanSubject& subject, std::size_t cells,
                                const Function<PlanPoint(std::size_t)>& pointAt, PlanHost& host) {
    assert(subject.imports != nullptr);
    const auto scenarioAt = [&](std::size_t cell) -> Result<ScenarioPtr> {
        Result<ScenarioFile> file = scenarioOfRun(subject, pointAt(cell), 0);
        return file ? resolveScenario(std::move(*file), nullptr, *subject.imports) : file.error();
    };
    for (const Message& warning : withoutUsedSettings(request.unusedSettings, cells, scenarioAt)) host.warn(warning);
}

}  // namespace loom
