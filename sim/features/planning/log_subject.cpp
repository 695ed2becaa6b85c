#include "sim/features/planning/log_subject.h"

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

#include "core/base/draw_count.h"
#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/jobs/schedule/job_limits.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/scheduler_choice.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/planning/calibrate/log_limits.h"
#include "sim/features/planning/cluster/cluster_summary.h"
#include "sim/features/planning/round_values.h"
#include "sim/features/planning/run_cache.h"
#include "sim/features/planning/waits/wait_causes.h"

namespace loom {

namespace {

constexpr double kFarAboveRecord = 2;
constexpr double kLeastMisfitOfModel = 0.1;  // what is learnt from a log is not certain, however well it fits
constexpr double kExactShare = 0.95;         // of the starts and of the waiting, in a log that needs no learning
constexpr double kMaxDifferenceOfCluster = 0.05;
constexpr std::size_t kJobsOfLongLog = 2000;  // a shorter log is learnt in about a second or less
constexpr std::size_t kPreliminaryRuns = 4;

// Failures, an autoscaler and more demand are what the plan asks about, and no part of what was recorded.
ScenarioFile asRecorded(ScenarioFile file) {
    file.failures = {};
    file.autoscaling = {};
    callEach(simFeatures(), &SimFeature::removeUnrecorded, file);
    if (auto* log = std::get_if<FileReference>(&file.workload)) log->assume.demand = {};
    return file;
}

Message recordedSentence(const PastFigures& all) {
    return Message("Recorded on today's cluster: a mean wait of %1, and %2 at the 95th percentile.",
                   {roughDuration(all.recordedWait), roughDuration(all.recordedP95Wait)});
}

Message learntLimitsSentence(const Scenario& scenario, const BatchRules& stated) {
    constexpr std::size_t kMaxNamedLimits = 3;
    BatchRules learnt = scenario.file.batch;
    if (!stated.queues.empty()) learnt.queues.clear();
    if (!stated.users.empty()) learnt.users.clear();
    if (!stated.accounts.empty()) learnt.accounts.clear();
    if (!stated.qos.empty()) learnt.qos.clear();
    const JobLimits limits(*scenario.graph, std::move(learnt));
    std::set<const JobLimit*> seen;
    Messages named;
    for (std::size_t task = 0; task < scenario.graph->taskCount(); ++task)
        for (const LimitCounter& each : limits.countersOf(TaskId(task)))
            if (seen.insert(each.limit).second && named.size() < kMaxNamedLimits) named.push_back(each.limit->text);
    if (seen.size() > named.size()) named.push_back(Message("%1 more", {seen.size() - named.size()}));
    return Message("Learnt from the log: limits on what runs at once (%1). More nodes do not raise them.", {joinAsList(named)});
}

Messages assumptionsOfModel(const BatchModel& model, const Scenario& past, bool fits) {
    const ScenarioFile &file = model.scenario->file, &given = past.file;
    Messages all;
    if (file.batch.usable != given.batch.usable)
        all.push_back(Message("Learnt from the log: %1 of the nodes are usable, and so of any that are added.",
                              {formatNumber(100 * file.batch.usable, 3) + " %"}));
    BatchRules limits = file.batch;
    limits.usable = given.batch.usable;
    if (limits != given.batch) all.push_back(learntLimitsSentence(*model.scenario, given.batch));
    if (given.anonymise && given.batch.users.empty() && past.graph->userCount() > 1)
        all.push_back(
            Message("With pseudonyms, only the highest limit of users can be learnt, and it then applies to all of them."));
    if (file.scheduler != given.scheduler)
        all.push_back(Message("Learnt from the log: the policy '%1'.", {schedulerInWords(file.scheduler)}));
    if (file.schedulerHost.hear != given.schedulerHost.hear)
        all.push_back(Message("Learnt from the log: cores are given out again %1 after a job has ended.",
                              {roughDuration(file.schedulerHost.hear)}));
    if (!fits)
        all.push_back(
            Message("The log uses more cores than this cluster has, so its record can only lengthen the predicted waits."));
    else if (const Message exceeded = exceededLimitOf(past); !exceeded.empty())
        all.push_back(exceededLimitSentence(exceeded));
    else if (model.learnt.simulatedWait > kFarAboveRecord * model.learnt.recordedWait)
        all.push_back(
            Message("The simulated mean wait of %1 is far above the record, so predictions are scaled down. Check that the "
                    "platform has all nodes, cores and GPUs.",
                    {roughDuration(model.learnt.simulatedWait)}));
    if (fits)
        all.push_back(
            Message("Assumed: the log was recorded on these %1 nodes.", {computingNodeCount(*model.scenario->platform)}));
    return all;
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

void correctByRecord(PlanSubject& subject, const Run& replay, bool fits, const WaitSplit* causes) {
    LogRecord record = recordOfReplay(replay, causes != nullptr ? &causes->lasting : nullptr);
    const double demand = std::get<FileReference>(subject.file->workload).assume.demand.total();
    if (!subject.learnt.empty()) record.misfit = std::max(record.misfit, kLeastMisfitOfModel);
    // The run times of jobs that never started are assumed.
    record.misfit = std::max(record.misfit,
                             1 - static_cast<double>(replay.scenario->graph->taskCount()) / static_cast<double>(subject.tasks));
    record.mayShorten = fits;
    record.isFloor = demand >= 1 && !hasOtherSpeed(subject);
    record.isCeiling = fits && isAsRecorded(*subject.file) && !hasOtherSpeed(subject);
    record.unobserved = (startOfWindow(record.jobs) - record.jobs.front().recorded.ready) / demand;
    if (auto& goal = subject.defaultGoals.relative)
        goal->today = record.errorOf(goal->metric).predict(goal->today, record.nodes).value;
    subject.record = std::make_shared<const LogRecord>(std::move(record));
}

// Also says in `evidence` what was recorded, and how near the model comes to it.
Result<BatchModel> modelOfReplay(const RunPtr& replay, bool fits, const LogSubjectOptions& options, Evidence& evidence,
                                 Progress& progress) {
    const ScenarioPtr& past = replay->scenario;
    const PastFigures all = figuresOfReplay(*replay);
    evidence.recorded = recordedSentence(all);
    Result<BatchModel> model = BatchModel{{}, past, all, {}, 0, replay};
    if (isReproduced(all) || !isLogOfWaits(*past)) {
        evidence.backtest = Message("Backtest: with nothing learnt, the simulation gives %1 of the %2 recorded starts.",
                                    {all.startsAgree, all.jobs});
    } else {
        const bool keepsPolicy = options.keepsPolicy || !fits || past->file.scheduler != Spec{"easy-count", {}};
        model = learnBatchModel(past, {keepsPolicy, 1, options.threads, replay}, progress);
        if (!model) return model;
        evidence.backtest = Message(
            "Replayed on it, the jobs wait %1 on average, and %2 at the 95th percentile. Predictions start at the record, and "
            "change as the replay does.",
            {roughDuration(model->learnt.simulatedWait), roughDuration(model->learnt.simulatedP95Wait)});
    }
    if (!isReproduced(all)) evidence.assumptions = assumptionsOfModel(*model, *past, fits);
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
    const double cores = at(kClusterCores, at("platform.cores", subject.cluster.cores)) / subject.cluster.cores;
    const double speed = quantityAt(point, kClusterSpeed, Dimension::speed, subject.cluster.speed) / kSpeedOfLogs;
    return nodes * cores * (std::abs(speed - 1) > kMaxDifferenceOfCluster ? speed : 1) / demand.total() / at(kPlanArrivals, 1);
}

// Empty unless the jobs that never started, which are the tasks from `first` on, waited far longer than they do in the
// simulation.
Message unexplainedBacklogOf(const PlanSubject& subject, const RecordedRun& record, std::size_t first) {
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
    return Message(
        "The log cannot tell why %1 %plural{job|jobs}1 did not start in %2 on average; the plan has %plural{it|them}1 wait for "
        "%3 today.",
        {jobs.size(), roughDuration(recorded), roughDuration(simulated)});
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
    const bool fits = fitsCluster(recordedJobs(past), past);
    Evidence evidence;
    const std::uint64_t drawsBefore = drawsOfThisThread();
    Result<BatchModel> model = modelOfReplay(*replay, fits, options, evidence, progress);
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
        const std::size_t pending = pendingJobsOf(past, *plain.imports), gaveUp = past.recorded->cancelledJobs - pending;
        if (gaveUp > 0)
            evidence.assumptions.push_back(Message(
                "Assumed: the jobs that were cancelled in the queue (%1) would have run%hint{; --assume cancelled=0 leaves "
                "them out}.",
                {gaveUp}));
        if (pending > 0)
            evidence.assumptions.push_back(
                Message("Assumed: the jobs that were still pending (%1) run like their users' earlier ones%hint{; --assume "
                        "cancelled=0 leaves them out}.",
                        {pending}));
    }
    Result<PlanSubject> subject = plain;
    if (!model->settings.empty())
        subject = *replay == plain.run && !addsCancelled ? planSubjectOfRun(file, model->run, plain.imports)
                                                         : planSubjectOf(file, progress, plain.imports);
    if (!subject) return subject;
    subject->learnt = model->settings;
    if (addsCancelled) subject->unexplainedBacklog = unexplainedBacklogOf(*subject, *past.recorded, past.graph->taskCount());
    subject->isRunFixed = isRunFixed && subject->run == model->run;
    correctByRecord(*subject, *model->run, fits && exceededLimitOf(past).empty(), plain.waits.get());
    evidence.assumptions.push_back(variationSentence(subject->record->jobs));
    subject->evidence = std::move(evidence);
    return subject;
}

Prediction predictionAt(const PlanSubject& subject, const PlanPoint& point, double nodes, const ModelError& error,
                        double simulated) {
    const auto addsNodes = [](const Setting& each) {
        return each.path == kClusterNodes || each.path == kClusterAdd || each.path == "platform.nodes";
    };
    if (nodes > error.recordedNodes && error.recordedNodes > 0 && subject.record->isCeiling && ranges::all_of(point, addsNodes)) {
        Prediction prediction = error.predict(std::min(simulated, error.replayed), nodes);
        prediction.high = std::min(prediction.high, std::max(prediction.value, error.recorded));
        return prediction;
    }
    if (subject.record == nullptr || error.recordedNodes == 0) return error.predict(simulated, nodes);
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

Message preliminaryAnswerOf(PlanSubject plain, const PlanKeys& keys, unsigned threads, const Progress& progress) {
    if (progress.cancelled() || plain.tasks < kJobsOfLongLog || !isLogOfWaits(*plain.scenario)) return {};
    if (!isAsRecorded(*plain.file) || hasOtherSpeed(plain)) return {};  // its run cannot be held against the record
    correctByRecord(plain, *plain.run, fitsCluster(recordedJobs(*plain.scenario), *plain.scenario), plain.waits.get());
    plain.isMixed = false;  // choosing the kinds of nodes takes dozens of runs
    const Result<PlanQuestion> question = planQuestionOf(keys, std::make_shared<const PlanSubject>(std::move(plain)), &progress);
    if (!question) return {};
    Progress searching;
    searching.isPartOf(progress);
    RunCache cache(threads);
    Message answer;
    const Status searched = searchPlan(*question, cache, searching, [&](PlanResult better) {
        better.settled = false;
        answer = summaryOf(better).answer;
        if (better.runs >= kPreliminaryRuns) searching.cancel();
    });
    if (!searched || progress.cancelled()) return {};
    return joinSentences({answer, Message("This answer is preliminary: nothing has been learnt from the log yet.")});
}

}  // namespace loom
