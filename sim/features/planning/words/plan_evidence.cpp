#include "sim/features/planning/words/plan_evidence.h"

#include <cmath>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/jobs/schedule/job_limits.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/scheduler_choice.h"
#include "core/systems/system.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/node_phrases.h"
#include "sim/features/planning/words/remarks.h"
#include "sim/features/planning/words/wait_report.h"

namespace loom {
namespace {

std::string roughValue(double value, const PlanMeasure& measure) {
    return measure.isTime() ? roughDuration(value) : formatNumber(value, 3);
}

Evidence evidenceOfCell(const PlanSubject& subject, const PlanOutcome& cell) {
    Result<ScenarioFile> file = scenarioOfRun(subject, cell.point, 0);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file), nullptr, *subject.imports) : file.error();
    return scenario && (*scenario)->system != nullptr ? (*scenario)->system->evidence : Evidence{};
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

Messages assumptionsOfModel(const LogLearning& log) {
    const Scenario& past = *log.given;
    const ScenarioFile &file = log.learnt->file, &given = past.file;
    const PastFigures& replayed = log.model ? *log.model : log.plain;
    Messages all;
    if (file.batch.usable != given.batch.usable)
        all.push_back(Message("Learnt from the log: %1 of the nodes are usable, and so of any that are added.",
                              {formatNumber(100 * file.batch.usable, 3) + " %"}));
    BatchRules limits = file.batch;
    limits.usable = given.batch.usable;
    if (limits != given.batch) all.push_back(learntLimitsSentence(*log.learnt, given.batch));
    if (given.anonymise && given.batch.users.empty() && past.graph->userCount() > 1)
        all.push_back(
            Message("With pseudonyms, only the highest limit of users can be learnt, and it then applies to all of them."));
    if (file.scheduler != given.scheduler)
        all.push_back(Message("Learnt from the log: the policy '%1'.", {schedulerInWords(file.scheduler)}));
    if (file.schedulerHost.hear != given.schedulerHost.hear)
        all.push_back(Message("Learnt from the log: cores are given out again %1 after a job has ended.",
                              {roughDuration(file.schedulerHost.hear)}));
    if (!log.fits)
        all.push_back(
            Message("The log uses more cores than this cluster has, so its record can only lengthen the predicted waits."));
    else if (!log.exceededLimit.empty())
        all.push_back(exceededLimitSentence(log.exceededLimit));
    else if (replayed.simulatedWait > kFarAboveRecord * replayed.recordedWait)
        all.push_back(
            Message("The simulated mean wait of %1 is far above the record, so predictions are scaled down. Check that the "
                    "platform has all nodes, cores and GPUs.",
                    {roughDuration(replayed.simulatedWait)}));
    if (log.fits)
        all.push_back(Message("Assumed: the log was recorded on these %1 nodes.", {computingNodeCount(*log.learnt->platform)}));
    return all;
}

Evidence evidenceOfLog(const LogLearning& log, const LogRecord& record) {
    Evidence evidence;
    evidence.recorded = recordedSentence(log.plain);
    evidence.backtest = log.model ? Message(
                                        "Replayed on it, the jobs wait %1 on average, and %2 at the 95th percentile. Predictions "
                                        "start at the record, and "
                                        "change as the replay does.",
                                        {roughDuration(log.model->simulatedWait), roughDuration(log.model->simulatedP95Wait)})
                                  : Message("Backtest: with nothing learnt, the simulation gives %1 of the %2 recorded starts.",
                                            {log.plain.startsAgree, log.plain.jobs});
    if (!log.isReproduced) evidence.assumptions = assumptionsOfModel(log);
    if (log.gaveUp > 0)
        evidence.assumptions.push_back(
            Message("Assumed: the jobs that were cancelled in the queue (%1) would have run%hint{; --assume cancelled=0 leaves "
                    "them out}.",
                    {log.gaveUp}));
    if (log.pending > 0)
        evidence.assumptions.push_back(
            Message("Assumed: the jobs that were still pending (%1) run like their users' earlier ones%hint{; --assume "
                    "cancelled=0 leaves them out}.",
                    {log.pending}));
    evidence.assumptions.push_back(variationSentence(record.jobs));
    return evidence;
}

Evidence evidenceOfSubject(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    if (subject.learning) return evidenceOfLog(*subject.learning, *subject.record);
    Evidence evidence;
    if (Message model = measuredJobSentence(result); !model.empty()) evidence.assumptions.push_back(std::move(model));
    if (subject.scenario->system == nullptr) return evidence;
    for (std::size_t i = 1; i < subject.errorOfEnd.ratios.size(); ++i) {
        const RecordedRatio& log = subject.errorOfEnd.ratios[i];
        evidence.assumptions.push_back(
            Message("Backtest on this job (executors: %1): the first log predicts %2, and %3 were recorded. Sizes near it are "
                    "corrected by that.",
                    {formatNumber(log.nodes), roughDuration(log.recorded / log.ratio), roughDuration(log.recorded)}));
    }
    if (!subject.errorOfEnd.ratios.empty())
        evidence.assumptions.push_back(Message("Assumed: all logs are of the same job on the same data."));
    return evidence;
}

}  // namespace

Messages rangeSentences(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const PlanOutcome& cell = result.answer();
    if (cell.unfinished == cell.runs) return {};
    Messages all = cell.enough ? addedNodesSentences(*question.subject, cell) : Messages();
    const std::optional<std::size_t> advised = goalOfAdvisedPurchase(result);
    bool hasRange = false;
    for (std::size_t i = 0; i < question.goals.size(); ++i) {
        const PlanMeasure& measure = question.goals[i].measure;
        const Prediction value = result.predicted(result.chosen, i);
        if (!measure.error.isKnown() || !std::isfinite(value.high) || value.low == value.high) continue;
        if (question.subject->record != nullptr && measure.isTime() && value.high < 1) continue;  // logs count whole seconds
        hasRange = true;
        if (i == advised) continue;
        all.push_back(Message(question.subject->record != nullptr ? Text("Expect %1 to lie between %2 and %3.")
                                                                  : Text("With the model's error, %1 lies between %2 and %3."),
                              {measure.isEnd() ? Message("the time") : Message("'%1'", {question.titleOf(measure)}),
                               roughValue(value.low, measure), roughValue(value.high, measure)}));
    }
    const auto [least, most] = result.sizeRange();
    if (!hasRange || least == 0 || !ranges::all_of(question.goals, &PlanGoal::wantsLess)) return all;
    // Of sizes below those that were tried, nothing is known.
    std::uint32_t tooFew = 0;
    for (const PlanOutcome& each : result.outcomes)
        if (each.nodes < least) tooFew = std::max(tooFew, each.nodes);
    const bool bounded =
        ranges::any_of(result.outcomes, [fewest = least](const PlanOutcome& each) { return each.nodes < fewest; });
    const std::uint32_t fewest = tooFew > 0 && question.subject->record != nullptr ? tooFew + 1 : least;
    if (most == 0 && !bounded)
        all.push_back(Message("At the worse end of its range, every size that was tried misses the goal."));
    else if (most > least && !bounded)
        all.push_back(Message("The goal takes at most %1 nodes.", {most}));
    else if (most == 0)
        all.push_back(Message(
            "The goal takes at least %1 nodes; at the worse end of its range, every size that was tried misses it.", {fewest}));
    else if (most > least)
        all.push_back(Message("The goal takes %1 to %2 nodes.", {fewest, most}));
    return all;
}

Evidence evidenceOf(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    Evidence own = evidenceOfSubject(result);
    if (result.hasUnweighedAssumptions)
        own.assumptions.push_back(Message("Runs were not affordable for every assumption%hint{; --runs buys more}."));
    if (subject.scenario->system == nullptr || subject.scenario->system->errorFactor == 1) return own;
    Evidence evidence = evidenceOfCell(subject, result.answer());
    if (const PlanOutcome& other = result.outcomes[result.chosen == 0 ? result.outcomes.size() - 1 : 0];
        evidence.recorded.empty()) {
        evidence = evidenceOfCell(subject, other);
        evidence.assumptions = {
            Message("The answer is the cluster of the log, on which it is replayed. Only the others are predictions.")};
    }
    evidence.assumptions.insert(evidence.assumptions.begin(), own.assumptions.begin(), own.assumptions.end());
    return evidence;
}

Message unexplainedBacklogSentence(const PlanSubject& subject) {
    const LogLearning::Backlog backlog = subject.learning ? subject.learning->unexplainedBacklog : LogLearning::Backlog();
    if (backlog.jobs == 0) return {};
    return Message(
        "The log cannot tell why %1 %plural{job|jobs}1 did not start in %2 on average; the plan has %plural{it|them}1 wait for "
        "%3 today.",
        {backlog.jobs, roughDuration(backlog.recorded), roughDuration(backlog.simulated)});
}

}  // namespace loom
