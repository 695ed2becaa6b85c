#include "sim/features/planning/subject.h"

#include <algorithm>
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
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "core/workloads/registry.h"
#include "sim/features/planning/calibrate/batch_model.h"
#include "sim/features/planning/calibrate/past_replay.h"
#include "sim/features/studies/study/system_comparison.h"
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
    if (*given == subject.scenario->report.cluster || *given == fittingPlatform(file)) return true;
    if (const auto* work = std::get_if<Spec>(&file.workload); work != nullptr && *given == usualPlatformOfGenerator(*work))
        return true;
    Spec builder = *given;
    // A workflow that is opened alone gets the cores of its widest task.
    ranges::erase_if(builder.arguments, [&](const auto& argument) {
        return argument.first == "cores" && subject.cluster.cores == subject.leastCores;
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
    subject.defaultGoals = defaultGoalsOf(measures);
    subject.isSteadyLoad = !subject.ofPeople && loadPeriodOf(measures).has_value();
    subject.isJobQueue = isPlannedByWaits(*subject.scenario);
    for (const std::string& name : measures.names())
        if (name.find('.') != std::string::npos)
            if (const Result<MeasureValue> figure = measures.value(name)) subject.partUnits[name] = figure->unit;
}

// The weights are about microseconds, and are fitted to the examples. A transfer costs more where many share the network. Random
// numbers stand for work outside the event loop, such as learning.
std::size_t affordableRunsOf(const RunTotals& totals, std::uint64_t draws) {
    constexpr std::uint64_t kWorkOfSearch = 15'000'000, kTransfersToDouble = 8000, kOfDraw = 4;
    const std::uint64_t ofTransfers = totals.transfers + totals.transfers * totals.transfers / kTransfersToDouble;
    return kWorkOfSearch / (1 + totals.events / 2 + ofTransfers + kOfDraw * draws);
}

}  // namespace

bool asksPeople(const ScenarioFile& file) {
    const System* system = file.system ? findSystem(file.system->name) : nullptr;
    return system != nullptr && employsPeople(system->family);
}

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
        subject->affordableRuns = affordableRunsOf((*run)->totals, drawsOfThisThread() - drawsBefore);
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
    readDemandsOfTasks(subject, *scenario.graph);
    readFiguresOfRun(subject, RunMeasures(*run));
    subject.statedAxis = statedAxisOf(subject);
    if (Message model = modelSentence(*file); !model.empty()) subject.evidence.assumptions.push_back(std::move(model));
    subject.assumesCluster = hasAssumedCluster(subject);
    if (systemPays(scenario) && subject.scenario->system->currency != subject.currency)
        return failureAt("system.currency", "the system pays in %1 and the prices are in %2; a plan needs one currency",
                         {subject.scenario->system->currency, subject.currency});
    return subject;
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

}  // namespace loom
