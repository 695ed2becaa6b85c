#include "sim/plan/log_subject.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/measures/task_statistic.h"
#include "core/platform/computing_nodes.h"
#include "sim/plan/round_values.h"

namespace loom {

namespace {

constexpr double kWaitErrorFactor = 2;  // sim/calibrate/past.md has how often it held
constexpr double kExactShare = 0.95;    // of the starts, in a log that needs no learning
constexpr double kMostDifferenceOfCluster = 0.05;

// Failures, an autoscaler and more demand are what the plan asks about, and no part of what was recorded.
ScenarioFile asRecorded(ScenarioFile file) {
    file.failures = {};
    file.autoscaling = {};
    file.monitoring = {};
    if (auto* log = std::get_if<FileReference>(&file.workload)) log->assume.demand = {};
    return file;
}

std::string recordedSentence(const PastFigures& all) {
    return "Recorded on today's cluster: a mean wait of " + roughDuration(all.recordedWait) + ", and " +
           roughDuration(all.recordedP95Wait) + " at the 95th percentile.";
}

std::string backtestSentence(const PastFigures& unseen) {
    return "Backtest: learnt from the first half of the log, the model predicts for the second half a mean wait of " +
           roughDuration(unseen.simulatedWait) + " (recorded: " + roughDuration(unseen.recordedWait) +
           ") and a 95th percentile of " + roughDuration(unseen.simulatedP95Wait) +
           " (recorded: " + roughDuration(unseen.recordedP95Wait) + ").";
}

std::vector<std::string> assumptionsOfModel(const BatchModel& model, const ScenarioFile& given) {
    const ScenarioFile& file = model.scenario->file;
    const auto percent = [](double share) { return formatNumber(std::round(100 * share)) + " %"; };
    const auto limited = [](const auto& rules) {
        return std::to_string(std::ranges::count_if(rules, [](const auto& rule) { return rule.most != RunningLimit{}; }));
    };
    std::vector<std::string> all;
    if (file.batch.usable != given.batch.usable)
        all.push_back("Learnt from the log: " + percent(file.batch.usable) +
                      " of the nodes are usable, and so of any that are added.");
    if (file.batch.users != given.batch.users || file.batch.queues != given.batch.queues)
        all.push_back("Learnt from the log: limits on what runs at once (users: " + limited(file.batch.users) +
                      ", queues: " + limited(file.batch.queues) + "). More nodes do not raise them.");
    if (file.scheduler != given.scheduler) all.push_back("Learnt from the log: the policy '" + file.scheduler.text() + "'.");
    if (file.schedulerHost.hear != given.schedulerHost.hear)
        all.push_back("Learnt from the log: cores are given out again " + roughDuration(file.schedulerHost.hear) +
                      " after a job has ended.");
    const ModelError mean{1, model.learnt.recordedWait, model.learnt.simulatedWait};
    if (mean.explainedShare() < kExactShare)
        all.push_back("The simulation explains " + percent(mean.explainedShare()) +
                      " of the recorded wait. The range allows for the rest to stay, or to change in proportion.");
    return all;
}

// Whether the log can have run on the scenario's cluster.
bool isClusterOfLog(const PastReplay& replay) {
    const auto near = [](double value, double most) { return value <= (1 + kMostDifferenceOfCluster) * most; };
    return fitsCluster(replay.use, static_cast<double>(replay.clusterCores), replay.recordedSpan.value_or(0)) &&
           replay.unfinished == 0 && near(replay.all.simulatedRun, replay.all.recordedRun) &&
           (replay.killed > 0 || near(replay.all.recordedRun, replay.all.simulatedRun));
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

Result<PlanSubject> calibratedSubjectOf(const std::shared_ptr<const ScenarioFile>& file, const LogSubjectOptions& options,
                                        Progress& progress) {
    if (!isBatchPolicy(file->scheduler) || !std::holds_alternative<FileReference>(file->workload))
        return planSubjectOf(file, progress);
    const Result<ScenarioPtr> past = resolveScenario(asRecorded(*file));
    if (!past || !isLogOfWaits(**past)) return planSubjectOf(file, progress);
    const Result<PastReplay> replay = replayPast(*past, progress);
    if (!replay) return replay.error();

    Evidence evidence{recordedSentence(replay->all)};
    auto calibrated = std::make_shared<ScenarioFile>(*file);
    std::shared_ptr<LogRecord> record;
    std::vector<Setting> learnt;
    if (static_cast<double>(replay->all.startsAgree) >= kExactShare * static_cast<double>(replay->all.jobs)) {
        evidence.backtest = "Backtest: with nothing learnt, the simulation gives " + std::to_string(replay->all.startsAgree) +
                            " of the " + std::to_string(replay->all.jobs) + " recorded starts.";
    } else if (!isClusterOfLog(*replay)) {
        evidence.recorded =
            "The log was recorded on a larger cluster or at another speed, so its waits cannot confirm this answer.";
    } else {
        BatchModelOptions terms{options.keepsPolicy || file->scheduler != Spec{"easy-count", {}}, 0.5, options.threads};
        const Result<BatchModel> half =
            options.ofFirstHalf ? Result<BatchModel>(*options.ofFirstHalf) : learnBatchModel(*past, terms, progress);
        terms.share = 1;
        if (half) terms.policy = half->scenario->file.scheduler;
        const Result<BatchModel> model = half ? learnBatchModel(*past, terms, progress) : half;
        const Result<PastReplay> again = model ? replayPast(model->scenario, progress) : Result<PastReplay>(model.error());
        if (!again) return again.error();
        evidence.backtest = backtestSentence(half->unseen);
        evidence.assumptions = assumptionsOfModel(*model, *file);
        evidence.assumptions.push_back("Assumed: the log was recorded on these " +
                                       std::to_string(computingNodeCount(*(*past)->platform)) + " nodes.");
        calibrated->batch = model->scenario->file.batch;
        calibrated->scheduler = model->scenario->file.scheduler;
        calibrated->schedulerHost = model->scenario->file.schedulerHost;
        learnt = model->settings;
        record = std::make_shared<LogRecord>(LogRecord{recordedJobTimes(**past), jobTimes(*again->run)});
    }
    evidence.assumptions.emplace_back("Assumed: the same jobs come, whatever their waits.");
    Result<PlanSubject> subject = planSubjectOf(calibrated, progress);
    if (!subject) return subject;
    if (record != nullptr && subject->p95Wait) subject->p95Wait = record->errorOf("p95(wait)").predict(*subject->p95Wait).value;
    subject->learnt = std::move(learnt);
    subject->record = std::move(record);
    subject->evidence = std::move(evidence);
    return subject;
}

}  // namespace loom
