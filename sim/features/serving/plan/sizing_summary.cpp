#include "sim/features/serving/plan/sizing_summary.h"

#include <algorithm>
#include <cmath>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/features/serving/model/serving_job.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/words/first_answers.h"
#include "sim/features/serving/plan/serving_fit.h"
#include "sim/features/serving/plan/serving_goal.h"
#include "sim/features/serving/plan/sizing_messages.h"
#include "sim/features/serving/plan/vllm_launch.h"

namespace loom {

namespace {

SummaryPoint pointOfSizing(const Sizing& sizing, const SizingNeighbour& fleet, std::size_t source) {
    const SizingQuestion& question = sizing.question;
    const SizingOption &option = fleet.option, &answer = sizing.answer();
    const std::size_t goal = chartedGoal(sizing);
    const auto valueOf = [&](const PlanOutcome& outcome) {
        return option.replicas == 0
                   ? HUGE_VAL
                   : worstValueOf(question.plan.goals[goal], (outcome.runs > 0 ? outcome : option.outcome).goals[goal]);
    };
    const auto [low, high] = std::minmax({valueOf(fleet.faster), valueOf(option.outcome), valueOf(fleet.slower)});
    const bool ofLoad = question.gpus > 0, isNeighbour = fleet.slower.runs > 0;
    // A smaller fleet may keep the latency only because the requests end before its queue has grown.
    const bool meets = option.verdict == SizingVerdict::enough && option.outcome.enough &&
                       (!isNeighbour || (option.replicas >= answer.replicas && option.load <= answer.load));
    const bool isSure =
        ofLoad ? option.load <= sizing.lowestLoad : sizing.mostReplicas > 0 && option.replicas >= sizing.mostReplicas;
    const double size = ofLoad ? option.load : option.gpus();
    return {size,
            Message::verbatim(formatNumber(size, 3)),
            ofLoad ? sizingLoadPhrase(question, settingNumber(formatNumber(size, 3)))
                   : Message("%1 %plural{replica|replicas}1 of %2", {option.replicas, replicaKindPhrase(question, option)}),
            {valueOf(option.outcome), low, high},
            question.market.countsMoney ? Message("%1 an hour", {sizingCostText(option.hourlyCost(), sizing)})
                                        : Message("%1 %plural{GPU|GPUs}1", {option.gpus()}),
            !meets                  ? PlanVerdict::misses
            : isNeighbour && isSure ? PlanVerdict::sure
                                    : PlanVerdict::likely,
            source};
}

Message answerOnSizing(const Sizing& sizing, const PlanSummary& summary) {
    const SizingQuestion& question = sizing.question;
    const SizingOption& answer = sizing.answer();
    const Message goals = sizingGoalsPhrase(question.plan);
    if (!sizing.meetsGoals())
        return briefest({Message("Nothing that was tried keeps %1.", {goals}), Text("Nothing that was tried meets the goals.")});
    const SummaryPoint& own = summary.options.front().point;
    const Message fleet("%1 %plural{replica|replicas}1 of %2", {answer.replicas, replicaKindPhrase(question, answer)});
    if (question.gpus > 0)
        return briefest(
            {Message("As %1, your GPUs take up to %2.", {fleet, own.name}), Message("Your GPUs take up to %1.", {own.name})});
    const Message cost = question.market.countsMoney ? Message(", for %1", {own.cost}) : Message();
    return briefest({Message("%1 %plural{keeps|keep}2 %3%4.", {fleet, answer.replicas, goals, cost}),
                     Message("%1 %plural{meets|meet}2 the goals%3.", {fleet, answer.replicas, cost}),
                     Text("The first option below meets the goals.")});
}

Message trustInSizing(const Sizing& sizing) {
    const SizingQuestion& question = sizing.question;
    if (sizing.interrupted) return Text("This answer is preliminary.");
    if (!sizing.meetsGoals())
        return Message("With %1, %2.",
                       {replicaKindPhrase(question, sizing.answer()), sizingVerdictClause(sizing, sizing.answer())});
    Message range =
        question.gpus > 0          ? Message("With the simulation's error, the limit lies between %1 and %2.",
                                             {formatNumber(sizing.lowestLoad, 3), formatNumber(sizing.highestLoad, 3)})
        : sizing.mostReplicas == 0 ? Message("With the simulation's error, no number of them may be enough.")
        : sizing.mostReplicas == sizing.answer().replicas
            ? Message("That holds even if steps take %1 longer than simulated.", {percentOf(sizing.steps.slowest - 1)})
            : Message("With the simulation's error, you need %1 to %2 replicas.", {sizing.fewestReplicas, sizing.mostReplicas});
    return joinSentences({range,
                          sizing.utilisation() > 1 ? Message("The replicas would fall behind if this load lasted.") : Message(),
                          question.fit != nullptr ? doubtAboutFit(*question.fit) : Message(),
                          question.market.areAssumed && (question.market.countsMoney || question.market.offers.size() > 1)
                              ? Message("The prices that choose the GPU are assumed%hint{; --price sets yours}.")
                              : Message()});
}

}  // namespace

Message firstEstimateOf(const SizingQuestion& question, const SizingOption& option) {
    const auto replicas = std::max<long>(option.leastReplicas, std::lround(std::ceil(option.estimate)));
    return Message(
        "First estimate, by formula: about %1.",
        {question.gpus > 0 ? sizingLoadPhrase(question, settingNumber(formatNumber(option.load, 2)))
                           : Message("%1 %plural{replica|replicas}1 of %2", {replicas, replicaKindPhrase(question, option)})});
}

std::size_t chartedGoal(const Sizing& sizing) {
    const std::vector<PlanGoal>& goals = sizing.question.plan.goals;
    const auto tightness = [&](std::size_t i) {
        const double value = worstValueOf(goals[i], sizing.answer().outcome.goals[i]);
        return value == goals[i].limit ? 0 : goals[i].wantsLess() ? value / goals[i].limit : goals[i].limit / value;
    };
    std::size_t tightest = 0;
    for (std::size_t i = 1; i < goals.size() && sizing.answer().replicas > 0; ++i)
        if (tightness(i) > tightness(tightest)) tightest = i;
    return tightest;
}

PlanSummary summaryOf(const Sizing& sizing) {
    const SizingQuestion& question = sizing.question;
    const SizingOption& answer = sizing.answer();
    const PlanGoal& goal = question.plan.goals[chartedGoal(sizing)];
    PlanSummary summary{.sizeTitle = question.gpus == 0              ? Text("GPUs")
                                     : question.job->concurrency > 0 ? Text("concurrent users")
                                                                     : Text("requests/s"),
                        .metricTitle = servingMeasurePhrase(goal.measure),
                        .unit = goal.measure.unit,
                        .goal = goal.limit,
                        .wantsLess = goal.wantsLess(),
                        .partsTitle = Text("Where a request's time goes")};
    const auto offer = [&](const SummaryPoint& point, const Message& remark) {
        summary.offer({Message(question.gpus > 0 ? Text("Allow %1") : Text("Use %1"), {point.name}), point, remark});
    };
    for (const SizingNeighbour& fleet : sizing.neighbours) {
        const bool isAnswer = fleet.option.replicas == answer.replicas && fleet.option.load == answer.load;
        summary.points.push_back(pointOfSizing(sizing, fleet, summary.points.size()));
        if (isAnswer) offer(summary.points.back(), {});
    }
    if (answer.replicas > 0 && sizing.neighbours.empty()) offer(pointOfSizing(sizing, {answer}, 0), {});
    std::vector<SummaryPoint> safe = summary.points;
    ranges::erase_if(safe, [](const SummaryPoint& point) { return point.verdict != PlanVerdict::sure; });
    if (!safe.empty()) offer(question.gpus > 0 ? safe.back() : safe.front(), Text("Its whole range meets the goal."));
    for (std::size_t i = 1; i < sizing.options.size() && question.gpus == 0 && summary.options.size() < PlanSummary::kMaxOptions;
         ++i)
        if (sizing.options[i].verdict == SizingVerdict::enough)
            offer(pointOfSizing(sizing, {sizing.options[i]}, sizing.neighbours.size() + i), {});

    summary.answer = answerOnSizing(sizing, summary);
    summary.trust = trustInSizing(sizing);
    if (question.window) summary.trust = joinSentences({summary.trust, windowSentence(*question.window)});
    if (!sizing.hasRange()) return summary;
    const ReportSection launch = vllmLaunchSection(*sizing.fleet);
    for (const ReportBlock& block : launch.blocks) {
        if (block.kind == ReportBlock::Kind::command)
            summary.warnings.push_back(Message("Start each replica with: %1", {block.text}));
        if (block.text.contains(kVllmMayNotStart)) summary.trust = joinSentences({summary.trust, kVllmMayNotStart});
    }
    for (const Message& remark : remarksOnSizing(sizing))
        if (remark.is(kStatedLoadAgainstLimit))
            summary.trust = joinSentences({summary.trust, remark});
        else
            summary.warnings.push_back(remark);
    if (const LoadPoint mean = loadPointOf(answer.outcome); sizing.curve.hasTokens)
        summary.parts = {{Text("queue and prompt"), mean.meanTtft},
                         {Text("generating the answer"), mean.meanLatency - mean.meanTtft}};
    return summary;
}

}  // namespace loom
