#include "sim/features/planning/words/cluster_summary.h"
#include "sim/features/planning/words/answer_notes.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/base/units.h"
#include "core/results/trace/metrics/job_times.h"
#include "core/scenario/cluster/cluster_settings.h"
#include "core/scenario/workload/measured_model.h"
#include "core/scenario/workload/workload_sources.h"
#include "sim/features/planning/subject/calibrate/log_record.h"
#include "sim/features/planning/subject/default_question.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/advice.h"
#include "sim/features/planning/words/bottleneck.h"
#include "sim/features/planning/words/deployment_choice.h"
#include "sim/features/planning/words/judged_figure.h"
#include "sim/features/planning/words/node_phrases.h"
#include "sim/features/planning/words/plan_evidence.h"
#include "sim/features/planning/words/plan_tables.h"
#include "sim/features/planning/words/remarks.h"
#include "sim/features/planning/words/simulated_purchase_summary.h"
#include "sim/features/planning/words/wait_report.h"

namespace loom {

namespace {

constexpr Text kWithKeptNodes("%1 (%2)", "kept nodes");

class ClusterSummariser {
public:
    ClusterSummariser(PlanResult result, const SettingNames& names)
        : result_(std::move(result)),
          question_(result_.question),
          subject_(*question_.subject),
          names_(names ? names : usualSettingNames(*subject_.file)),
          goal_(chartedGoal(result_)),
          today_(todayIn(result_)),
          axis_(question_.sizeAxis() != nullptr ? static_cast<std::size_t>(question_.sizeAxis() - question_.axes.data()) : 0) {
        result_.question.spellsOutMetrics = true;
    }

    PlanSummary summarise(const std::optional<PlanLimit>& limit, const PlanOutcome* tried) {
        chart(tried);
        today_ != nullptr ? offerChanges() : offerConfigurations();
        summary_.answer = today_ != nullptr ? answerOnLog() : result_.answer().enough ? enoughAnswer() : shortAnswer();
        if (Message dated = lastMonthSentence(result_); !dated.empty()) summary_.answer = std::move(dated);
        if (!result_.settled) summary_.answer = Message("So far: ") += summary_.answer;
        summary_.trust = result_.settled ? trust(limit) : Message("This answer is preliminary.");
        splitTime();
        return std::move(summary_);
    }

private:
    [[nodiscard]] const PlanGoal& goal() const { return question_.goals[goal_]; }
    // Nodes with other cores are not today's, and neither is a size that no record of the job had.
    [[nodiscard]] bool knowsToday() const {
        const std::vector<RecordedRatio>& runs = subject_.errorOfEnd.ratios;
        return (!subject_.assumesCluster || subject_.statesCluster || countsWorkers(subject_)) &&
               ranges::count(question_.settings, kClusterCores, &Setting::path) == 0 &&
               (runs.empty() || ranges::count(runs, subject_.cluster.nodes, &RecordedRatio::nodes) > 0);
    }
    [[nodiscard]] const SummaryPoint& advised() const { return summary_.options.front().point; }

    [[nodiscard]] Message withKeptNodes(const Message& name, const PlanOutcome& cell) const {
        const Message kept = keptNodesOf(subject_, cell);
        return kept.empty() ? name : Message(kWithKeptNodes, {name, kept});
    }

    [[nodiscard]] SummaryPoint pointOf(const PlanOutcome& cell, std::size_t source, const Message& name) const {
        const PlanResult alone{question_, {cell}};
        const RunQuantiles& runs = cell.goals[goal_].quantiles;
        Prediction model = alone.predicted(0, goal_);
        // The error of a sample applies to each run, whatever the order of its items.
        if (const ModelError& error = subject_.errorOfEnd; isOfSample())
            model = {model.value, error.scaled(runs.front(), 1 / error.factor), error.scaled(runs.back(), error.factor)};
        // A size above a proven answer gets few runs, and needs no proof of its own.
        const PlanOutcome& answer = result_.answer();
        bool isSure = !isBestCase(question_, cell) &&
                      (cell.isProven(question_.share) ||
                       (cell.met == cell.runs && cell.nodes > answer.nodes && answer.isProven(question_.share)));
        for (std::size_t i = 0; i < question_.goals.size(); ++i)
            if (const Prediction range = alone.predicted(0, i); question_.goals[i].measure.error.isKnown())
                isSure = isSure && question_.goals[i].isMetBy(range.low) && question_.goals[i].isMetBy(range.high);
        if (isOfSample()) isSure = isSure && goal().isMetBy(model.high);
        // The figures of an overloaded sample tell only how long it was. A log has a length of its own.
        const double judged = cell.goals[goal_].judged;
        const bool hasFigure =
            !cell.isOverloaded || (subject_.record != nullptr && !goal().isMetBy(judged)) || goal().measure.isCost();
        const double value = hasFigure ? judged : HUGE_VAL;
        return {
            static_cast<double>(cell.nodes),
            Message::verbatim(std::to_string(cell.nodes)),
            name,
            {value, hasFigure ? std::min({value, runs.front(), model.low}) : value, std::max({value, runs.back(), model.high})},
            costOfOption(result_, cell),
            !cell.enough ? PlanVerdict::misses
            : isSure     ? PlanVerdict::sure
                         : PlanVerdict::likely,
            source,
            remarkOnVerdict(result_, cell, goal().isMetBy(value) && std::isfinite(value)),
            cell.isOverloaded ? HUGE_VAL : cell.objective,
            source == result_.chosen || !std::isfinite(value) ? Message() : fewRunsPhrase(question_, cell, goal_),
            cell.nodes};
    }

    void chart(const PlanOutcome* tried) {
        const Axis& axis = question_.axes[axis_];
        const std::vector<double> numbers = numbersOfAxis(axis);
        const bool ofNodes = &axis == question_.sizeAxis();
        summary_.axis = ofNodes           ? PlanSummary::Axis::counts
                        : numbers.empty() ? PlanSummary::Axis::names
                                          : PlanSummary::Axis::quantities;
        summary_.sizeTitle = ofNodes ? sizeTitle(subject_) : pathTitle(axis.path, *subject_.file);
        if (hasImpliedSizes(result_)) summary_.nodesTitle = sizeTitle(subject_);
        summary_.metricTitle = judgedTitle(result_, goal_);
        summary_.unit = goal().measure.isCost() && !question_.currency.empty() ? MeasureUnit::money : goal().measure.unit;
        summary_.currency = question_.currency;
        if (question_.showsOnClock(goal().measure)) summary_.clock = question_.begins;
        summary_.goal = goal().limit;
        if (goal().measure.isCost() && question_.objective && question_.objective->isTime())
            summary_.objectiveTitle = question_.titleOf(*question_.objective);
        summary_.wantsLess = goal().wantsLess();
        for (std::size_t value = 0; value < axis.values.size(); ++value) {
            const std::size_t cell = result_.along(result_.chosen, axis_, value);
            if (result_.outcomes[cell].runs == 0) continue;
            summary_.points.push_back(pointOf(result_.outcomes[cell], cell, cellLabel(result_, cell, names_)));
            summary_.points.back().size = numbers.empty() ? static_cast<double>(value) : numbers[value];
            summary_.points.back().tick = Message::verbatim(axis.values[value]);
        }
        if (tried != nullptr && tried->nodes > 0)
            summary_.points.push_back(
                pointOf(*tried, result_.outcomes.size() + result_.policies.size(), nodesPhrase(tried->nodes)));
        stableSort(summary_.points, {}, &SummaryPoint::size);

        const ModelError& error = goal().measure.error;
        const double recorded = error.recordedNodes > 0  ? error.recorded
                                : goal().measure.isEnd() ? subject_.scenario->recordedMakespan.value_or(0)
                                                         : 0;
        if (ofNodes && recorded > 0 && (error.recordedNodes > 0 || (subject_.assumesCluster && subject_.scenario->report.replay)))
            summary_.record = {.size = error.recordedNodes > 0 ? error.recordedNodes : subject_.cluster.nodes,
                               .value = {recorded, recorded, recorded}};
    }

    [[nodiscard]] const SummaryPoint* pointAt(std::size_t cell) const {
        const auto found = ranges::find(summary_.points, cell, &SummaryPoint::source);
        return found == summary_.points.end() ? nullptr : &*found;
    }

    // The least larger size whose whole range meets the goals, if the answer's does not.
    [[nodiscard]] const SummaryPoint* saferSize() const {
        const SummaryPoint& own = *pointAt(result_.chosen);
        for (const SummaryPoint& point : summary_.points)
            if (own.verdict == PlanVerdict::likely && question_.sizeAxis() != nullptr && point.size > own.size &&
                point.verdict == PlanVerdict::sure && point.source < result_.outcomes.size())
                return &point;
        return nullptr;
    }

    void offerCell(std::optional<std::size_t> cell, const Message& remark) {
        const SummaryPoint* point = cell ? pointAt(*cell) : nullptr;
        if (point == nullptr) return;
        const PlanOutcome& runs = result_.outcomes[point->source];
        const bool isToday =
            question_.variesOnlyNodes() && question_.enlarged.empty() && knowsToday() && runs.nodes == subject_.cluster.nodes;
        summary_.offer({Message(isToday       ? Text("Keep today's %1")
                                : runs.enough ? Text("Use %1")
                                              : Text("Closest: %1"),
                                {withKeptNodes(point->name, runs)}),
                        *point,
                        !remark.empty() || runs.fixed || runs.isSteadyState
                            ? remark
                            : Message("The goals held in %1 of %2 %3.", {runs.met, runs.runs, runNoun(question_, true)})});
    }

    void offerConfigurations() {
        offerCell(result_.chosen, {});
        if (const SummaryPoint* safer = saferSize()) offerCell(safer->source, Text("Its whole range meets the goal."));
        offerCell(result_.cheaper, Text("It costs less and takes no longer."));
        if (!question_.variesOnlyNodes() || !knowsToday() || !question_.enlarged.empty()) return;
        const auto today = ranges::find(summary_.points, static_cast<double>(subject_.cluster.nodes), &SummaryPoint::size);
        if (today != summary_.points.end()) offerCell(today->source, {});
    }

    void offerChanges() {
        const auto offer = [&](const Message& action, const PlanOutcome& cell, std::size_t source, const Message& remark) {
            summary_.offer({action, pointOf(cell, source, nodesPhrase(cell.nodes)), remark});
        };
        const auto buy = [&](std::size_t cell, const Message& remark) {
            const PlanOutcome& outcome = result_.outcomes[cell];
            offer(purchasePhrase(subject_, outcome), outcome, cell, remark);
        };
        const auto doNothing = [&] {
            offer(Text("Do nothing"), *today_, static_cast<std::size_t>(today_ - result_.outcomes.data()),
                  vainPolicySentence(result_));
        };
        const PlanOutcome& answer = result_.answer();
        const bool shrinks = answer.enough && answer.nodes < today_->nodes;
        if (today_->enough) doNothing();
        if (shrinks)
            offer(Message("Shrink to %1", {withKeptNodes(nodesPhrase(answer.nodes), answer)}), answer, result_.chosen, {});
        if (today_->enough || shrinks) return doNothing();
        // A change of policy leads if it needs no nodes and no job pays for it, or if nodes alone are not enough.
        const std::vector<PlanOption> options = optionsOf(result_);
        const auto offerPolicies = [&](bool leading) {
            for (std::size_t i = 0; i < result_.policies.size(); ++i) {
                const PlanOutcome& cell = result_.policies[i].outcome;
                const bool isFair = result_.policies[i].kind != PolicyChange::Kind::shortJobsFirst;
                if (leading == ((cell.nodes == today_->nodes && isFair) || !answer.enough))
                    offer(ranges::find(options, &cell, &PlanOption::outcome)->action, cell, result_.outcomes.size() + i,
                          isFair ? Message() : Text("Long jobs then wait longer."));
            }
        };
        offerPolicies(true);
        if (answer.enough && answer.nodes > today_->nodes) buy(result_.chosen, {});
        offerPolicies(false);
        if (const SummaryPoint* safer = saferSize(); safer != nullptr && summary_.options.size() == 1)
            buy(safer->source, Text("Its whole range meets the goal."));
        doNothing();
        const bool comesCloser = answer.goals[goal_].judged < 0.9 * today_->goals[goal_].judged || today_->isOverloaded;
        if (!answer.enough && answer.nodes > today_->nodes && result_.policies.empty() && comesCloser)
            buy(result_.chosen, Text("This is the best that was tried."));
    }

    [[nodiscard]] Message answerOnLog() const {
        const Message goals = goalsPhrase(question_);
        if (today_->enough)
            return briefest({Message("No purchase is needed to %1.", {goals}), Text("No purchase is needed to meet the goals.")});
        if (advised().verdict == PlanVerdict::misses) return shortAnswer();
        const Message& action = summary_.options.front().action;
        if (advised().size < today_->nodes || goal().isMetBy(today_->goals[goal_].judged))
            return Message("%1 to meet the %plural{goal|goals}2.", {action, question_.goals.size()});
        const std::string today = summary_.valueText(today_->goals[goal_].judged, 2), then = summary_.valueText(advised().value);
        const auto added = static_cast<std::uint32_t>(advised().size) - today_->nodes;
        const Message shortAction = advised().source < result_.outcomes.size()
                                        ? Message("Add %1", {nodesPhrase(added)})
                                        : Message("Change the policy%select{| and add %2}1", {added > 0, nodesPhrase(added)});
        Message title = question_.titleOf(goal().measure);
        if (!changedLogSentence(question_).empty()) title = Message("predicted %1", {title});
        Messages wordings;
        for (const Message& each : {action, shortAction})
            wordings.insert(wordings.end(), {Message("%1 to cut the %2 from %3 to about %4.", {each, title, today, then}),
                                             Message("%1 to meet the %plural{goal|goals}2.", {each, question_.goals.size()})});
        return briefest(wordings);
    }

    [[nodiscard]] Message enoughAnswer() const {
        const PlanOutcome& cell = result_.answer();
        Messages goals;
        for (const PlanGoal& each : question_.statedGoals()) goals.push_back(goalPhrase(each, question_, cell.nodes == 1));
        const Message name = withKeptNodes(cellPhrase(result_, result_.chosen, names_), cell);
        const Message meet("%select{meet|meets}1 the %plural{goal|goals}2", {cell.nodes == 1, goals.size()});
        const Text withCost("%1 %2, for %3.", "not enough"), alone("%1 %2.", "not enough");
        Messages wordings;
        const Message choice = deploymentChoice(result_), &cost = advised().cost;
        for (const Message& subject : {name, cellPhrase(result_, result_.chosen, names_)})
            for (const Message& aim : {joinAsList(goals), meet}) {
                if (!cost.empty()) wordings.push_back({withCost, {subject, aim, cost}});
                wordings.push_back({alone, {subject, aim}});
            }
        if (isBestCase(question_, cell) && question_.variesOnlyNodes() && result_.rival)
            wordings = {Message("It takes at least %1 to %2.", {name, goalsPhrase(question_)}),
                        Message("It takes at least %1 to %2.", {name, meet})};
        if (!choice.empty() && question_.axes.size() == 1)
            wordings = {cost.empty() ? Message("%1.", {choice}) : Message("%1, for %2.", {choice, cost})};
        wordings.emplace_back(Text("The first option below meets the goals."));
        return briefest(wordings);
    }

    [[nodiscard]] Message shortAnswer() const {
        Messages wordings;
        const bool onlySize = question_.axes.size() == 1 && question_.sizeAxis() != nullptr && result_.answer().nodes > 0;
        const Message largest = sizePhrase(subject_, std::ranges::max(result_.outcomes, {}, &PlanOutcome::nodes).nodes);
        for (const Message& goals : {goalsPhrase(question_), Message("meet the %plural{goal|goals}1", {question_.goals.size()})})
            wordings.push_back(
                result_.settled && result_.openGoal()
                    ? Message("The log cannot tell what it takes to %1.", {goals})
                    : Message("%select{Nothing that was tried|No size up to %2}1 is enough to %3.", {onlySize, largest, goals}));
        if (const Message none = deploymentChoice(result_); !none.empty())
            wordings.insert(wordings.begin(), Message("%1.", {none}));
        return briefest(wordings);
    }

    [[nodiscard]] bool isOfSample() const {
        return goal().measure.isEnd() && subject_.errorOfEnd.isKnown() && subject_.errorOfEnd.ratios.empty();
    }

    // How far the advised option may be off.
    [[nodiscard]] Message rangeSentence() const {
        const SummaryPoint& point = advised();
        const PlanOutcome& cell = point.source < result_.outcomes.size()
                                      ? result_.outcomes[point.source]
                                      : result_.policies[point.source - result_.outcomes.size()].outcome;
        const Message range = summary_.rangeText(point.value);
        const SummaryPoint* safer = point.source == result_.chosen ? saferSize() : nullptr;
        const Message safe = safer != nullptr ? Message("; %1 are safer", {safer->name}) : Message();
        const bool lacksOnlyRuns =
            isOfSample() && !cell.fixed && !cell.isProven(question_.share) && goal().isMetBy(point.value.high);
        if (goal().measure.error.isKnown() && !range.empty() && !lacksOnlyRuns) {
            const bool mayGainLittle =
                today_ != nullptr && &cell != today_ && point.value.high > 0.8 * today_->goals[goal_].median();
            return Message("Expect %1, so %select{the goal has a margin|the goal may be missed|it may help only a little}2%3.",
                           {range,
                            point.verdict == PlanVerdict::sure ? 0
                            : mayGainLittle                    ? 2
                                                               : 1,
                            safe});
        }
        if (cell.isSteadyState) return steadyStateSentence(question_, cell);
        if (!cell.fixed)
            return Message("That held in %1 of %2 simulated %3%select{|, which are too few to prove %5}4%6.",
                           {cell.met, cell.runs, runNoun(question_, true), cell.interval.low < question_.share,
                            percentPhrase(question_.share), safe});
        if (summary_.record && point.size == summary_.record->size && point.value.value == summary_.record->value.value)
            return Message("The log records %1.", {summary_.valueText(point.value)});
        return singleRunSentence(question_, cell, goal_, summary_.valueText(point.value));
    }

    [[nodiscard]] Message whyShortSentence(const std::optional<PlanLimit>& limit) const {
        const PlanOutcome& best = result_.answer();
        const SummaryPoint& point = *pointAt(result_.chosen);
        const Message range = subject_.record != nullptr && !best.isOverloaded ? summary_.rangeText(point.value) : Message();
        const Message atBest = range.empty() ? Message("At best, %1 %2.", {point.name, nearMissPhrase(question_, best)})
                                             : Message("At best, %1 give %2.", {point.name, range});
        const Message cause = limit ? limitSentence(result_, *limit) : Message();
        return joinSentences(
            {atBest, cause.empty() && subject_.waits ? Message("%1.", {waitVerdict(subject_.waits->all)}) : cause});
    }

    // Notes that would change the decision go into the line, and the others become warnings.
    [[nodiscard]] Message trust(const std::optional<PlanLimit>& limit) {
        const bool isMet = advised().verdict != PlanVerdict::misses;
        Messages sentences{isMet ? rangeSentence() : whyShortSentence(limit), systemSentences(question_),
                           unexplainedBacklogSentence(subject_), recordSentence(question_, result_.answer())};
        if (isMet)
            sentences.insert(sentences.end(), {minimisedSentence(result_, goal_), boundOfAnswerSentence(result_, goal_, names_)});
        if (!isMet || advised().source == result_.chosen) sentences.push_back(shortcomingsSentence(result_));
        if (isMet && today_ != nullptr && advised().source < result_.outcomes.size())
            sentences.push_back(hiddenGroupSentence(question_, result_.outcomes[advised().source]));
        if (today_ == nullptr) sentences.insert(sentences.end(), {cheaperSentence(result_, names_), fewerNodesSentence(result_)});
        if (isMet && today_ == nullptr && !summary_.answer.contains(kWithKeptNodes))
            if (const Message kept = keptNodesOf(subject_, result_.answer()); !kept.empty())
                sentences.push_back(Message("Keep %1.", {kept}));
        if (isMet && today_ == nullptr && subject_.isMixed && result_.answer().nodes > subject_.cluster.nodes)
            for (const Message& added : addedNodesSentences(subject_, result_.answer())) summary_.warnings.push_back(added);
        sentences.push_back(measuredJobSentence(result_));
        // The window opens a workflow under fifo, and the command line under heft.
        const bool leadsWithOrder = subject_.file->scheduler.name == "fifo" && hasWorkloadSource<FileReference>(*subject_.file) &&
                                    subject_.scenario->work.kind == WorkKind::graph && !subject_.scenario->report.replay;
        if (leadsWithOrder) sentences.push_back(orderOfPlan(result_));
        if (question_.assumesGoals) sentences.push_back(Message("The goal is assumed%hint{; --goal sets yours}."));
        // Otherwise the answer may only say "the goals", or give the predicted wait in place of the limit.
        const bool namesGoal = (isMet || question_.statedGoals().size() == 1) && subject_.record == nullptr;
        const Message assumed = question_.assumesGoals && namesGoal ? assumedGoalSentence(subject_) : Message();
        for (const Message& note : notesOnAnswer(result_))
            if (mayChangeDecision(note, result_))
                sentences.push_back(note);
            else if (note != assumed)
                summary_.warnings.push_back(note);
        if (today_ != nullptr && subject_.record) summary_.warnings.push_back(variationSentence(subject_.record->jobs));
        summary_.warnings.insert(summary_.warnings.end(), {vainPolicySentence(result_), assumedClusterSentence(subject_)});
        // The order of a queue is its policy, which the user has stated or the log has shown.
        const bool hasPolicy = subject_.isJobQueue && subject_.file->scheduler != ScenarioFile{}.scheduler;
        for (const Message& caveat : caveatsOnAnswer(result_))
            if (caveat.is(kOtherSpeed))
                sentences.push_back(caveat);
            else if (!(hasPolicy || leadsWithOrder) || caveat != orderOfPlan(result_))
                summary_.warnings.push_back(caveat);
        for (const Message& each : cannotRunSentences(result_, summary_)) summary_.warnings.push_back(each);
        return joinSentences(sentences);
    }

    void splitTime() {
        summary_.partsTitle = subject_.waits ? Text("Why jobs waited") : Text("Where the time goes");
        // A sampled command counts as computing even while it waits.
        if (!result_.answer().isOverloaded && result_.answer().bounds.sharedTime == 0 &&
            subject_.file->of<MeasuredModel>().items == 0)
            summary_.parts = result_.usualRun.timeParts;
        if (!subject_.waits) return;
        constexpr Text kCauses[kWaitCauses]{Text("too few nodes were free"), Text("limits on users and queues"),
                                            Text("nodes were held for a wide job"), Text("downtime"),
                                            Text("the log does not say")};
        summary_.parts.clear();
        for (std::size_t cause = 0; cause < kWaitCauses; ++cause)
            summary_.parts.push_back({kCauses[cause], subject_.waits->all.seconds[cause]});
    }

    PlanResult result_;
    const PlanQuestion& question_;
    const PlanSubject& subject_;
    SettingNames names_;
    std::size_t goal_;
    const PlanOutcome* today_;  // null unless the question is about the size of a log's cluster
    std::size_t axis_;          // the one that the chart follows
    PlanSummary summary_;
};

}  // namespace

PlanSummary summaryOf(const PlanResult& result, const std::optional<PlanLimit>& limit, const SettingNames& names,
                      const PlanOutcome* tried) {
    return ClusterSummariser(result, names).summarise(limit, tried);
}

}  // namespace loom
