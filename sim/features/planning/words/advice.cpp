#include "sim/features/planning/words/advice.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/words/node_phrases.h"
#include "sim/features/planning/words/plan_evidence.h"
#include "sim/features/planning/words/plan_summary.h"
#include "sim/features/planning/words/sentence.h"
#include "sim/features/planning/words/wait_report.h"

namespace loom {
namespace {

// With cancelled jobs, more demand or other limits, today's nodes give a time that nobody has seen.
Message presentTimePhrase(const PlanQuestion& question, const PlanOutcome& today) {
    constexpr double kMaxDifference = 0.05;
    const std::size_t goal = goalToAdviseOn(question, today);
    const PlanMeasure& measure = question.goals[goal].measure;
    const double time = today.goals[goal].median();
    return Message("%select{predicted without a change|today}1%select{|, for %3}2: %4",
                   {std::abs(time - measure.error.recorded) <= kMaxDifference * time, question.goals.size() > 1,
                    question.titleOf(measure), roughDuration(time)});
}

Message timeWithRange(const Prediction& time) {
    if (roughDuration(time.low) == roughDuration(time.high)) return Message::verbatim(roughDuration(time.value));
    return Message("%1 (range: %2 to %3)", {roughDuration(time.value), roughDuration(time.low), roughDuration(time.high)});
}

Message addedCostPhrase(const PlanOption& option, const PlanQuestion& question) {
    if (option.outcome->nodes <= question.subject->cluster.nodes) return Message("at no cost");
    if (!(option.addedCost > 0)) return Message("without a known price");
    return Message("for %1 a month%select{| (excluding nodes without a price)}2",
                   {planCostText(option.addedCost, question), addsUnpricedNodes(*question.subject, *option.outcome)});
}

Message optionsPhrase(const std::vector<PlanOption>& options, const PlanResult& result) {
    Messages phrases;
    for (const PlanOption& option : options)
        phrases.push_back(Message("%1 %2, which gives %3",
                                  {option.action, addedCostPhrase(option, result.question), timeWithRange(option.time)}));
    return joinMessages(phrases, Text("%1; or %2"));
}

// Unknown unless the plan has observed the group.
std::optional<Prediction> predictedWait(const JobGroup& group, const PlanQuestion& question, const PlanOutcome& cell) {
    const std::string name = GroupMetric{kQueueWait, group}.name();
    const std::optional<double> simulated = cell.observedMean(question, name);
    if (!simulated) return std::nullopt;
    const Result<PlanMeasure> measure = planMeasureOf(name, *question.subject);
    if (!measure) return std::nullopt;
    return predictionAt(*question.subject, cell.point, cell.nodes, measure->error, *simulated);
}

// A goal for all jobs can hide a small group that waits for hours.
Message hiddenGroupClause(const PlanQuestion& question, const PlanOutcome& cell) {
    const GroupWaits* worst = question.subject->waits->worst();
    const auto isForWorst = [&](const PlanGoal& goal) {
        const std::optional<GroupMetric> metric = parseGroupMetric(goal.measure.name);
        return metric && metric->group == worst->group;
    };
    if (worst == nullptr || ranges::any_of(question.goals, isForWorst)) return {};
    const std::optional<Prediction> wait = predictedWait(worst->group, question, cell);
    if (!wait || question.timeGoal()->isMetBy(wait->value)) return {};
    return Message("; the p95 wait of the %1 is still %2", {worst->group.title(), roughDuration(wait->value)});
}

// Why no option is offered.
Message shortfallSentence(const PlanResult& result, std::size_t advised) {
    const PlanQuestion& question = result.question;
    const std::optional<std::size_t> open = result.openGoal();
    const Message verdict = waitVerdict(waitsOfGoal(question, open.value_or(advised)));
    if (open)
        return Message("The log cannot tell what it takes to %1: the best that was tried gives %2. %3.",
                       {goalsPhrase(question), timeWithRange(result.predicted(result.chosen, *open)), verdict});
    const PlanGoal& goal = question.goals[advised];
    if (const double floor = goal.measure.error.floors.ofKnown; floor > goal.measure.error.least && !goal.isMetBy(floor))
        return Message("More nodes alone will not %1: on any number, limits and downtime leave about %2.",
                       {goalsPhrase(question), roughDuration(floor)});
    return Message("%1. Nothing that was tried is enough to %2.", {verdict, goalsPhrase(question)});
}

Message purchaseSentence(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const PlanOutcome* today = todayIn(result);
    if (today == nullptr) {
        const std::optional<std::size_t> open = result.settled && question.subject->waits ? result.openGoal() : std::nullopt;
        return open ? shortfallSentence(result, *open) : Message();
    }
    if (today->enough)
        return Message("No purchase is needed to %1%2.", {goalsPhrase(question), hiddenGroupClause(question, *today)});
    const std::vector<PlanOption> options = optionsOf(result);
    if (options.empty()) return shortfallSentence(result, goalToAdviseOn(question, *today));
    return Message(
        "To %1 (%2), %3%select{; more nodes alone are not enough|}4%5.",
        {goalsPhrase(question), presentTimePhrase(question, *today), optionsPhrase(options, result),
         result.answer().enough || result.openGoal().has_value(), hiddenGroupClause(question, *options.front().outcome)});
}

}  // namespace

Message hiddenGroupSentence(const PlanQuestion& question, const PlanOutcome& cell) {
    const Message clause = hiddenGroupClause(question, cell);
    return clause.empty() ? clause : Message::ofList(Text("The p95 wait of the %1 is still %2."), clause.arguments());
}

std::vector<PlanOption> optionsOf(const PlanResult& result) {
    std::vector<PlanOption> options;
    const PlanOutcome* today = todayIn(result);
    if (today == nullptr) return options;
    const PlanQuestion& question = result.question;
    const auto add = [&](const Message& policy, const PlanOutcome& cell) {
        const PlanResult alone{question, {cell}};
        const bool buys = cell.nodes > today->nodes;
        options.push_back(
            {joinMessages({policy, buys ? purchasePhrase(*question.subject, cell) : Message()}, Text("%1 and %2", "actions")),
             &cell, buys ? cell.comparedCost - today->comparedCost : 0, alone.predicted(0, goalToAdviseOn(question, *today))});
    };
    if (result.answer().enough && result.answer().nodes > today->nodes) add({}, result.answer());
    for (const PolicyChange& change : result.policies) add(policyPhrase(change), change.outcome);
    return options;
}

std::optional<std::size_t> goalOfAdvisedPurchase(const PlanResult& result) {
    const PlanOutcome* today = todayIn(result);
    if (today == nullptr || today->enough) return std::nullopt;
    const std::vector<PlanOption> options = optionsOf(result);
    if (options.empty() || options.front().outcome != &result.answer()) return std::nullopt;
    return goalToAdviseOn(result.question, *today);
}

Message adviceSentence(const PlanResult& result) {
    return joinSentences({unexplainedBacklogSentence(*result.question.subject), purchaseSentence(result)});
}

ReportTable groupForecastTable(const PlanResult& result, std::size_t cell) {
    ReportTable table({{"by"},
                       {"name", Text("group", "replay")},
                       {.key = "recorded", .title = Text("recorded p95 wait"), .unit = "s"},
                       {.key = "predicted", .title = Message("predicted for %1", {cellPhrase(result, cell)}), .unit = "s"},
                       {"low"},
                       {"high"}});
    if (!result.question.subject->waits) return table;
    for (const GroupWaits* waits : result.question.subject->waits->shown())
        if (const std::optional<Prediction> wait = predictedWait(waits->group, result.question, result.outcomes[cell]))
            table.add({wordOf(waits->group.aspect), ReportCell(waits->group.name, waits->group.title()),
                       ReportCell(waits->p95, roughDuration(waits->p95)), ReportCell(wait->value, timeWithRange(*wait)),
                       wait->low, wait->high});
    return table;
}

Message vainPolicySentence(const PlanResult& result) {
    const PlanOutcome* today = todayIn(result);
    if (today == nullptr || !result.vainPolicy) return {};
    const std::size_t goal = goalToAdviseOn(result.question, *today);
    const PlanGoal& aim = result.question.goals[goal];
    return Message(
        "It is not enough to %1, which gives %2.",
        {policyPhrase(*result.vainPolicy), durationBesideGoal(result.vainPolicy->outcome.goals[goal].judged, aim.limit, 2)});
}

Message policyPhrase(const PolicyChange& change) {
    if (change.kind == PolicyChange::Kind::backfilling) return Text("turn on backfilling");
    if (change.kind == PolicyChange::Kind::idleNodesUsed) return Text("return the idle nodes to service");
    if (change.kind == PolicyChange::Kind::shortJobsFirst) return Text("start short jobs first");
    return Message("raise the limit of %1 to %2%select{| (and %4 other %plural{limit|limits}4 in proportion)}3",
                   {change.limit, change.raisedTo, change.otherLimits > 0, change.otherLimits});
}

}  // namespace loom
