#include "sim/features/planning/log_subject.h"

#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/platform/computing_nodes.h"
#include "core/results/measures/task_statistic.h"
#include "sim/extension/sim_feature.h"
#include "sim/features/planning/round_values.h"
#include "sim/features/planning/sentence.h"

namespace loom {

namespace {

constexpr double kWaitErrorFactor = 2;  // resources/manual/accuracy.md has how often it held
constexpr double kExactShare = 0.95;    // of the starts, in a log that needs no learning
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

Message backtestSentence(const PastFigures& unseen) {
    return Message(
        "Backtest: learnt from the first half of the log, the model predicts for the second half a mean wait of %1 (recorded: "
        "%2) and a 95th percentile of %3 (recorded: %4).",
        {roughDuration(unseen.simulatedWait), roughDuration(unseen.recordedWait), roughDuration(unseen.simulatedP95Wait),
         roughDuration(unseen.recordedP95Wait)});
}

Messages assumptionsOfModel(const BatchModel& model, const ScenarioFile& given) {
    const ScenarioFile& file = model.scenario->file;
    const auto percent = [](double share) { return formatNumber(std::round(100 * share)) + " %"; };
    const auto limited = [](const auto& rules) {
        return std::to_string(ranges::count_if(rules, [](const auto& rule) { return rule.most != RunningLimit{}; }));
    };
    Messages all;
    if (file.batch.usable != given.batch.usable)
        all.push_back(Message("Learnt from the log: %1 of the nodes are usable, and so of any that are added.",
                              {percent(file.batch.usable)}));
    if (file.batch.users != given.batch.users || file.batch.queues != given.batch.queues)
        all.push_back(
            Message("Learnt from the log: limits on what runs at once (users: %1, queues: %2). More nodes do not raise them.",
                    {limited(file.batch.users), limited(file.batch.queues)}));
    if (file.scheduler != given.scheduler)
        all.push_back(Message("Learnt from the log: the policy '%1'.", {file.scheduler.text()}));
    if (file.schedulerHost.hear != given.schedulerHost.hear)
        all.push_back(Message("Learnt from the log: cores are given out again %1 after a job has ended.",
                              {roughDuration(file.schedulerHost.hear)}));
    const ModelError mean{1, model.learnt.recordedWait, model.learnt.simulatedWait};
    if (mean.explainedShare() < kExactShare)
        all.push_back(Message(
            "The simulation explains %1 of the recorded wait. The range allows for the rest to stay, or to change in proportion.",
            {percent(mean.explainedShare())}));
    if (mean.replayed > kWaitErrorFactor * mean.recorded)
        all.push_back(
            Message("The simulated mean wait of %1 is far above the record, so predictions are scaled down. Check that the "
                    "platform has all nodes, cores and GPUs.",
                    {roughDuration(mean.replayed)}));
    return all;
}

// Whether the log can have run on the scenario's cluster.
bool isClusterOfLog(const PastReplay& replay) {
    const auto near = [](double value, double most) { return value <= (1 + kMaxDifferenceOfCluster) * most; };
    return fitsCluster(replay.use, static_cast<double>(replay.clusterCores), replay.recordedSpan.value_or(0)) &&
           replay.unfinished == 0 && near(replay.all.simulatedRun, replay.all.recordedRun) &&
           (replay.killed > 0 || near(replay.all.recordedRun, replay.all.simulatedRun));
}

// `replay` is a run of the log on the cluster that recorded it.
void correctByRecord(PlanSubject& subject, const Run& replay) {
    subject.record = std::make_shared<const LogRecord>(LogRecord{recordedJobTimes(*replay.scenario), jobTimes(replay)});
    if (auto& goal = subject.defaultGoals.relative)
        goal->today = subject.record->errorOf(goal->metric).predict(goal->today).value;
}

}  // namespace

bool isAsRecorded(const ScenarioFile& file) { return asRecorded(file) == file; }

ModelError LogRecord::errorOf(const std::string& measure) const {
    const std::optional<TaskStatistic> statistic = parseTaskStatistic(measure);
    if (!statistic) return {};
    std::vector<JobTime> unhindered = replayed;
    for (JobTime& job : unhindered) job = {0, job.response - job.wait};
    const auto of = [&](const std::vector<JobTime>& jobs) { return statisticOf(jobs, *statistic).value_or(0); };
    return {kWaitErrorFactor, of(recorded), of(replayed), of(unhindered)};
}

Result<PlanSubject> calibratedSubjectOf(const PlanSubject& plain, const LogSubjectOptions& options, Progress& progress) {
    if (progress.cancelled()) return failure("cancelled");  // the subject's run may have been cut short
    const std::shared_ptr<const ScenarioFile>& file = plain.file;
    if (!isBatchPolicy(file->scheduler) || !std::holds_alternative<FileReference>(file->workload)) return plain;
    const bool asksOfPast = isAsRecorded(*file);
    const Result<ScenarioPtr> past = asksOfPast ? plain.scenario : resolveScenario(asRecorded(*file), nullptr, *plain.imports);
    if (!past || !isLogOfWaits(**past)) return plain;
    const Result<PastReplay> replay = asksOfPast ? replayOfRun(plain.run) : replayPast(*past, progress);
    if (!replay) return replay.error();

    Evidence evidence{recordedSentence(replay->all)};
    Result<PlanSubject> subject = plain;
    if (static_cast<double>(replay->all.startsAgree) >= kExactShare * static_cast<double>(replay->all.jobs)) {
        evidence.backtest = Message("Backtest: with nothing learnt, the simulation gives %1 of the %2 recorded starts.",
                                    {replay->all.startsAgree, replay->all.jobs});
    } else if (!isClusterOfLog(*replay)) {
        evidence.recorded =
            Message("The log was recorded on a larger cluster or at another speed, so its waits cannot confirm this answer.");
    } else {
        BatchModelOptions terms{options.keepsPolicy || file->scheduler != Spec{"easy-count", {}}, 0.5, options.threads};
        const Result<BatchModel> half =
            options.ofFirstHalf ? Result<BatchModel>(*options.ofFirstHalf) : learnBatchModel(*past, terms, progress);
        terms.share = 1;
        if (half) terms.policy = half->scenario->file.scheduler;
        const Result<BatchModel> model = half ? learnBatchModel(*past, terms, progress) : half;
        if (!model) return model.error();
        evidence.backtest = backtestSentence(half->unseen);
        evidence.assumptions = assumptionsOfModel(*model, *file);
        evidence.assumptions.push_back(
            Message("Assumed: the log was recorded on these %1 nodes.", {computingNodeCount(*(*past)->platform)}));
        const auto calibrated = std::make_shared<ScenarioFile>(*file);
        calibrated->batch = model->scenario->file.batch;
        calibrated->scheduler = model->scenario->file.scheduler;
        calibrated->schedulerHost = model->scenario->file.schedulerHost;
        subject = asksOfPast ? planSubjectOfRun(calibrated, model->run, plain.imports)
                             : planSubjectOf(calibrated, progress, plain.imports);
        if (!subject) return subject;
        subject->learnt = model->settings;
        correctByRecord(*subject, *model->run);
    }
    evidence.assumptions.push_back(Message("Assumed: the same jobs come, whatever their waits."));
    subject->evidence = std::move(evidence);
    return subject;
}

Message preliminaryAnswerOf(PlanSubject plain, const PlanKeys& keys, unsigned threads, const Progress& progress) {
    if (progress.cancelled() || plain.tasks < kJobsOfLongLog || !isLogOfWaits(*plain.scenario)) return {};
    if (isAsRecorded(*plain.file) && isClusterOfLog(replayOfRun(plain.run))) correctByRecord(plain, *plain.run);
    plain.isMixed = false;  // choosing the kinds of nodes takes dozens of runs
    const Result<PlanQuestion> question = planQuestionOf(keys, std::make_shared<const PlanSubject>(std::move(plain)), &progress);
    if (!question) return {};
    Progress searching;
    searching.isPartOf(progress);
    RunCache cache(threads);
    Message answer;
    const Status searched = searchPlan(*question, cache, searching, [&](PlanResult better) {
        better.settled = false;
        answer = planSentence(better);
        if (better.runs >= kPreliminaryRuns) searching.cancel();
    });
    if (!searched || progress.cancelled()) return {};
    return joinSentences({answer, Message("This answer is preliminary: nothing has been learnt from the log yet.")});
}

}  // namespace loom
