#include "sim/features/planning/subject/log_subject.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/draw_count.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/results/faults/outages.h"
#include "core/scenario/cluster/node_kinds.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/planning/subject/bounds.h"
#include "sim/features/planning/subject/calibrate/log_limits.h"
#include "sim/features/planning/subject/waits/wait_causes.h"

namespace loom {

namespace {

constexpr double kLeastMisfitOfModel = 0.1;  // what is learnt from a log is not certain, however well it fits
constexpr double kExactShare = 0.95;         // of the starts and of the waiting, in a log that needs no learning
constexpr double kMaxDifferenceOfCluster = 0.05;
constexpr std::size_t kJobsOfLongLog = 2000;  // a shorter log is learnt in about a second or less

// Failures, an autoscaler, faster jobs and more demand are what the plan asks about, and no part of what was recorded.
ScenarioFile asRecorded(ScenarioFile file) {
    file.failures = {};
    file.autoscaling = {};
    file.taskChanges = {};
    callEach(simFeatures(), &SimFeature::removeUnrecorded, file);
    if (auto* log = std::get_if<FileReference>(&file.workload)) log->assume.demand = {};
    return file;
}

PastFigures figuresOfReplay(const Run& run) {
    std::vector<PastJob> jobs = recordedJobs(*run.scenario);
    takeSimulatedTimes(run, jobs);
    return pastFiguresOf(jobs, startTolerance(jobs));
}

// A few long waits that the simulation lacks matter, however many jobs start at once.
bool isReproduced(const PastFigures& all) {
    return static_cast<double>(all.startsAgree) >= kExactShare * static_cast<double>(all.jobs) &&
           (all.startsAgree == all.jobs || all.waitError <= (1 - kExactShare) * all.recordedWait);
}

constexpr double kSpeedOfLogs = 1e9;  // flop/s at which imported jobs take their recorded time

bool hasOtherSpeed(const PlanSubject& subject) {
    return std::abs(subject.cluster.speed / kSpeedOfLogs - 1) > kMaxDifferenceOfCluster;
}

// A run of the log as it was recorded.
Result<RunPtr> replayOfSubject(const PlanSubject& plain, Progress& progress) {
    if (isAsRecorded(*plain.file) && !hasOtherSpeed(plain) && plain.run != nullptr) return plain.run;
    const Setting speed{kClusterSpeed, settingText(kSpeedOfLogs)};
    const Result<ScenarioFile> file = hasOtherSpeed(plain) ? plain.variation->with({&speed, 1}) : *plain.file;
    const Result<ScenarioPtr> past = file ? resolveScenario(asRecorded(*file), nullptr, *plain.imports) : file.error();
    if (!past) return past.error();
    return hasRecordedWaits(**past) ? simulatePast(*past, progress, false) : RunPtr();
}

double meanCrashedNodes(const PlanSubject& subject) {
    if (subject.file->failures.crashes.empty()) return 0;
    const Time end = Time::fromSeconds(subject.makespan);
    double down = 0;
    for (const Outage& outage : outagesOf(*subject.scenario, subject.file->failures.crashes, end).outages)
        down += static_cast<double>(outage.nodes.size()) * (std::min(outage.end, end) - std::min(outage.begin, end)).seconds();
    return down / subject.makespan;
}

void correctByRecord(PlanSubject& subject, const Run& replay, bool fits, const WaitSplit* causes) {
    LogRecord record = recordOfReplay(replay, causes != nullptr ? &causes->lasting : nullptr);
    const double demand = std::get<FileReference>(subject.file->workload).assume.demand.total();
    // A usable share is an approximation, also where a kept scenario states the one that was learnt.
    if (!subject.learnt.empty() || subject.file->batch.usable < 1) record.misfit = std::max(record.misfit, kLeastMisfitOfModel);
    // The run times of jobs that never started are assumed.
    record.misfit = std::max(record.misfit,
                             1 - static_cast<double>(replay.scenario->graph->taskCount()) / static_cast<double>(subject.tasks));
    record.mayShorten = fits;
    record.lostNodes = meanCrashedNodes(subject);
    double recorded = 0, planned = 0;
    for (const PastJob& job : record.jobs) {
        recorded += static_cast<double>(job.cores) * replay.scenario->graph->work(job.task);
        planned += static_cast<double>(job.cores) * subject.scenario->graph->work(job.task);
    }
    if (!subject.file->taskChanges.speedups.empty() && planned > 0) record.speedup = recorded / planned;
    record.isFloor = demand >= 1 && record.speedup <= 1 && !hasOtherSpeed(subject);
    record.isCeiling = fits && isAsRecorded(*subject.file) && !hasOtherSpeed(subject);
    record.unobserved = (startOfWindow(record.jobs) - record.jobs.front().recorded.ready) / demand;
    if (auto& goal = subject.defaultGoals.relative)
        goal->today = record.errorOf(goal->metric).predict(goal->today, record.nodes).value;
    subject.record = std::make_shared<const LogRecord>(std::move(record));
}

// Fills in what `log` says of the replays.
Result<BatchModel> modelOfReplay(const RunPtr& replay, const LogSubjectOptions& options, LogLearning& log, Progress& progress) {
    const ScenarioPtr& past = replay->scenario;
    log.plain = figuresOfReplay(*replay);
    log.isReproduced = isReproduced(log.plain);
    if (log.isReproduced || !isLogOfWaits(*past)) return BatchModel{{}, past, log.plain, {}, 0, replay};
    const bool keepsPolicy = options.keepsPolicy || !log.fits || past->file.scheduler != Spec{"easy-count", {}};
    Result<BatchModel> model = learnBatchModel(past, {keepsPolicy, 1, options.threads, replay}, progress);
    if (!model) return model;
    log.model = model->learnt;
    log.learnt = model->scenario;
    return model;
}

bool changesOnlySize(const PlanSubject& subject, const PlanPoint& point) {
    return ranges::all_of(point, [&](const Setting& setting) {
        for (const char* path : {kClusterNodes, "platform.nodes", kClusterAdd, kClusterBandwidth, kClusterMttf, kClusterMttr})
            if (setting.path == path) return true;
        if (setting.path == kPlanScheduler) return setting.value == subject.file->scheduler.text();
        if (setting.path == kClusterMemory) return settingNumber(setting.value) == subject.cluster.memory;
        return setting.path == kClusterCores && settingNumber(setting.value) <= subject.cluster.cores;
    });
}

// The number of the log's own nodes that has as much room for its demand as the configuration has for that of the plan.
double equivalentNodes(const PlanSubject& subject, const PlanPoint& point, double nodes) {
    const auto at = [&](const char* path, double otherwise) { return quantityAt(point, path, Dimension::number, otherwise); };
    const Assumptions::Demand& stated = std::get<FileReference>(subject.file->workload).assume.demand;
    const Assumptions::Demand demand{at("workload.assume.demand", stated.factor), at("workload.assume.growth", stated.growth),
                                     at("workload.assume.months", stated.months)};
    const double cores = coresAt(subject, point) / subject.cluster.cores;
    const double speed = quantityAt(point, kClusterSpeed, Dimension::speed, subject.cluster.speed) / kSpeedOfLogs;
    const double usable = at("usable", subject.file->batch.usable) / subject.file->batch.usable;
    return nodes * usable * cores * subject.record->speedup * (std::abs(speed - 1) > kMaxDifferenceOfCluster ? speed : 1) /
           demand.total() / at(kPlanArrivals, 1);
}

// Nodes of an instance type count as so many of the node that they join, by their GPUs or else by their cores.
double nodesOfTodaysSize(const PlanSubject& subject, const PlanPoint& point, double nodes) {
    const auto setting = ranges::find(point, kClusterAdd, &Setting::path);
    if (setting == point.end() || setting->value.find("[type=") == std::string::npos) return nodes;
    const Result<std::vector<AddedNodes>> list = parseAddedNodes(setting->value);
    const double added = nodes - (setting->value.ends_with(kAllOfToday) ? 0 : subject.cluster.nodes);
    if (!list || added <= 0) return nodes;
    const Platform& platform = *subject.scenario->platform;
    for (const AddedNodes* each : originalsOfAdded(*list, static_cast<std::size_t>(added))) {
        const NodeId like = platform.find(each->like);
        if (each->type.cores == 0 || !like.valid()) continue;
        const NodeInfo& node = platform.node(like);
        const bool byGpus = each->type.gpus > 0 && !node.accelerators.empty();
        nodes += (byGpus ? 1.0 * each->type.gpus / node.accelerators.front().count : 1.0 * each->type.cores / node.cores) - 1;
    }
    return nodes;
}

// The jobs that never started are the tasks from `first` on.
LogLearning::Backlog unexplainedBacklogOf(const PlanSubject& subject, const RecordedRun& record, std::size_t first) {
    constexpr double kLeastShareOfJobs = 0.05;
    std::vector<PastJob> jobs;
    for (std::size_t task = first; task < subject.tasks; ++task) jobs.emplace_back().task = TaskId(task);
    if (subject.run == nullptr || static_cast<double>(jobs.size()) < kLeastShareOfJobs * static_cast<double>(subject.tasks))
        return {};
    takeSimulatedTimes(*subject.run, jobs);
    double simulated = 0;
    for (const PastJob& job : jobs) simulated += job.simulated.wait() / static_cast<double>(jobs.size());
    const double recorded = record.cancelledWait / static_cast<double>(record.cancelledJobs);
    if (recorded <= kFarAboveRecord * simulated + 60) return {};
    return {jobs.size(), recorded, simulated};
}

}  // namespace

bool isAsRecorded(const ScenarioFile& file) { return asRecorded(file) == file; }

Result<PlanSubject> calibratedSubjectOf(const PlanSubject& plain, const LogSubjectOptions& options, Progress& progress) {
    if (progress.cancelled()) return failure("cancelled");  // the subject's run may have been cut short
    if (!std::holds_alternative<FileReference>(plain.file->workload) || plain.scenario->system != nullptr) return plain;
    if (!isBatchPolicy(plain.file->scheduler) && plain.scenario->graph->userCount() == 0) return plain;
    const Result<RunPtr> replay = replayOfSubject(plain, progress);
    if (!replay) return replay.error();
    if (*replay == nullptr || !hasRecordedWaits(*(*replay)->scenario)) return plain;
    const Scenario& past = *(*replay)->scenario;
    LogLearning log{.given = (*replay)->scenario,
                    .learnt = (*replay)->scenario,
                    .fits = fitsCluster(recordedJobs(past), past),
                    .exceededLimit = exceededLimitOf(past)};
    const std::uint64_t drawsBefore = drawsOfThisThread();
    Result<BatchModel> model = modelOfReplay(*replay, options, log, progress);
    if (!model) return model.error();
    const bool isRunFixed = model->run != *replay && drawsOfThisThread() == drawsBefore;  // this thread has made that run
    const auto file = std::make_shared<ScenarioFile>(*plain.file);
    file->batch = model->scenario->file.batch;
    file->scheduler = model->scenario->file.scheduler;
    file->schedulerHost = model->scenario->file.schedulerHost;
    std::optional<double>& cancelled = std::get<FileReference>(file->workload).assume.demand.cancelled;
    const bool addsCancelled = past.recorded->cancelledJobs > 0 && !cancelled;
    if (addsCancelled) {
        cancelled = 1;
        model->settings.push_back({"workload.assume.cancelled", "1"});
        log.pending = pendingJobsOf(past, *plain.imports);
        log.gaveUp = past.recorded->cancelledJobs - log.pending;
    }
    Result<PlanSubject> subject = plain;
    if (!model->settings.empty())
        subject = *replay == plain.run && !addsCancelled ? planSubjectOfRun(file, model->run, plain.imports)
                                                         : planSubjectOf(file, progress, plain.imports);
    if (!subject) return subject;
    subject->learnt = model->settings;
    if (addsCancelled) log.unexplainedBacklog = unexplainedBacklogOf(*subject, *past.recorded, past.graph->taskCount());
    subject->isRunFixed = isRunFixed && subject->run == model->run;
    correctByRecord(*subject, *model->run, log.fits && log.exceededLimit.empty(), plain.waits.get());
    subject->learning = std::make_shared<const LogLearning>(std::move(log));
    return subject;
}

// In a mixed cluster the added nodes are of the kinds that the jobs lack, and only jobs of the same partitions compete for them.
ModelError errorOfLog(const PlanSubject& subject, const std::string& statistic, const std::vector<bool>& ofTask) {
    if (subject.record == nullptr) return {};
    ModelError error = subject.record->errorOf(statistic, ofTask);
    if (error.recordedNodes == 0 || subject.learning == nullptr) return error;
    const Scenario& past = *subject.learning->learnt;
    std::vector<bool> isOfGroup(past.graph->queueCount() + 1, !subject.isMixed || ofTask.empty()),
        competes(past.graph->taskCount());
    for (std::size_t task = 0; task < std::min(ofTask.size(), competes.size()); ++task)
        if (ofTask[task]) isOfGroup[past.graph->queue(TaskId(task))] = true;
    for (std::size_t task = 0; task < competes.size(); ++task) competes[task] = isOfGroup[past.graph->queue(TaskId(task))];
    error.roomyNodes =
        nodesWithRoom(past, subject.cluster, subject.isMixed, competes) + (subject.isMixed ? error.recordedNodes : 0);
    return error;
}

Prediction predictionAt(const PlanSubject& subject, const PlanPoint& point, double nodes, const ModelError& error,
                        double simulated) {
    if (error.recordedNodes > 0) nodes = nodesOfTodaysSize(subject, point, nodes) - subject.record->lostNodes;
    const auto addsNodes = [](const Setting& each) {
        return each.path == kClusterNodes || (each.path == kClusterAdd && !each.value.ends_with(kAllOfToday)) ||
               each.path == "platform.nodes";
    };
    if (nodes > error.recordedNodes && error.recordedNodes > 0 && subject.record->isCeiling && ranges::all_of(point, addsNodes)) {
        Prediction prediction = error.predict(std::min(simulated, error.replayed), nodes);
        prediction.high = std::min(prediction.high, std::max(prediction.value, error.recorded));
        return prediction;
    }
    // The sizes of a job's records are in nodes of today's cores.
    const double cores = std::max(1U, subject.cluster.cores);
    if (subject.record == nullptr || error.recordedNodes == 0)
        return error.predict(simulated, error.growth > 1 ? nodes * coresAt(subject, point) / cores : nodes);
    if (nodes >= error.recordedNodes || !subject.record->isFloor || !changesOnlySize(subject, point)) {
        // A change that does nothing in the simulation, such as more cores for jobs that lack GPUs, is not known to make room.
        return error.predict(simulated, simulated == error.replayed ? nodes : equivalentNodes(subject, point, nodes));
    }
    Prediction prediction = error.predict(std::max(simulated, error.replayed), nodes);
    prediction.low = std::max(prediction.low, std::min(prediction.value, error.recorded));
    return prediction;
}

double observedShareOf(const PlanSubject& subject, const PlanPoint& point, double length) {
    if (subject.record == nullptr || subject.record->unobserved <= 0 || subject.file->autoscaling.rule) return 1;
    // Another demand shortens that time as it does the whole run.
    const bool movesArrivals = ranges::any_of(
        point, [](const Setting& setting) { return setting.path == kPlanArrivals || setting.path.starts_with("workload"); });
    return std::max(0.0, 1 - subject.record->unobserved / (movesArrivals ? subject.makespan : length));
}

std::optional<PlanSubject> preliminarySubjectOf(PlanSubject plain) {
    if (plain.tasks < kJobsOfLongLog || !isLogOfWaits(*plain.scenario)) return std::nullopt;
    if (!isAsRecorded(*plain.file) || hasOtherSpeed(plain)) return std::nullopt;  // its run cannot be held against the record
    correctByRecord(plain, *plain.run, fitsCluster(recordedJobs(*plain.scenario), *plain.scenario), plain.waits.get());
    plain.isMixed = false;  // choosing the kinds of nodes takes dozens of runs
    return plain;
}

}  // namespace loom
