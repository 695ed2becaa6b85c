#include "sim/features/planning/verdict/simulated_purchase.h"

#include <cassert>
#include <cmath>

#include "core/base/ranges.h"
#include "sim/features/planning/search/purchase_question.h"
#include "sim/features/planning/search/system_resources.h"
#include "sim/features/planning/subject/log_subject.h"

namespace loom {
namespace {

constexpr std::size_t kJobsOfAllRuns = 1'500'000;  // of a log, which take about 15 processor seconds
constexpr std::size_t kUsualTrials = 100, kLeastRuns = 4, kUsualRuns = 20;
constexpr std::size_t kConfirmedTrials = 25, kConfirmingRuns = 100;

bool hasOwnObjective(const PlanQuestion& question) { return question.objective && !question.objective->isCost(); }

Message causeOfMiss(const PlanOutcome& cell) {
    if (cell.unfinished > 0 && !cell.enough && !std::isfinite(cell.goals.front().judged)) return cell.failure;
    if (!cell.isOverloaded) return {};
    return !cell.bounds.systemOverload.empty() ? cell.bounds.systemOverload : Message("the backlog grows without end");
}

MixOutcome mixOutcomeOf(const PlanQuestion& question, const PlanOutcome& cell) {
    MixOutcome made{cell.enough, !cell.isOverloaded, cell.enough, {}, 0, causeOfMiss(cell), cell.runs};
    for (std::size_t i = question.goals.size(); i-- > 0;) {
        const PlanGoal& goal = question.goals[i];
        const double judged = cell.goals[i].judged;
        made.value = {judged, judged, judged};
        if (goal.measure.error.isKnown() && std::isfinite(judged)) {
            const Prediction range =
                predictionAt(*question.subject, cell.point, cell.nodes, goal.measure.error, cell.goals[i].simulated);
            made.value = {judged, std::min(judged, range.low), std::max(judged, range.high)};
        }
        made.enoughAtBest = made.enoughAtBest && (goal.isMetBy(made.value.low) || goal.isMetBy(made.value.high));
        made.enoughAtWorst = made.enoughAtWorst && goal.isMetBy(made.value.low) && goal.isMetBy(made.value.high);
        made.strain = goal.wantsLess() || !std::isfinite(judged) ? judged : -judged;
        if (!goal.isMetBy(judged))
            std::tie(made.missedGoal, made.valueOfMiss, made.strainOfMiss) = std::tuple(i, judged, made.strain);
    }
    made.enoughAtBest = cell.enough || (made.enoughAtBest && made.value.low < made.value.high);
    // Nobody has asked for the assumed goal where a budget is to do its best.
    if (question.purchase && question.purchase->seeksBest && question.assumesGoals)
        made.enough = made.enoughAtBest = made.enoughAtWorst = made.cause.empty();
    if (hasOwnObjective(question) && *question.objective != question.goals.front().measure) {
        made.value = {cell.objective, cell.objective, cell.objective};
        made.strain = cell.objective;
    }
    return made;
}

}  // namespace

const PlanMeasure& measureOfPurchase(const PlanQuestion& question) {
    return hasOwnObjective(question) ? *question.objective : question.goals.front().measure;
}

Result<Purchase> simulatePurchase(const PlanQuestion& asked, RunCache& cache, Progress& progress, PlanResult& result) {
    assert(asked.purchase && !asked.goals.empty());
    const PlanSubject& subject = *asked.subject;
    const double atHorizon = asked.purchase->growth.factorAfter(asked.purchase->horizon);
    cache.openFor(asked);
    const Result<PlanQuestion> equipped = withEnoughResources(asked, false, cache, progress, atHorizon);
    if (!equipped) return equipped.error();
    const PlanQuestion& question = *equipped;
    // A grown log has the same jobs, but a grown rate has more.
    const double work = subject.record != nullptr ? 1 : atHorizon;
    const auto affordable = static_cast<std::size_t>(
        static_cast<double>(std::min({subject.affordableRuns, question.affordableRuns, kJobsOfAllRuns / (1 + subject.tasks)})) /
        work);
    const std::size_t runs =
        question.statesRuns ? question.maxRuns : std::clamp(affordable / kUsualTrials, kLeastRuns, kUsualRuns);
    PlanRunner runner(question, cache, progress);
    result = {question};
    // A mix that seems to be enough at the horizon may become the answer, so it gets more runs where they are affordable.
    const std::size_t confirming = question.statesRuns ? runs : std::clamp(affordable / kConfirmedTrials, runs, kConfirmingRuns);
    // Doing nothing leaves the system's resources as they are, unless enlarging them is all that it takes.
    const Mix nothing(question.purchase->offers.size());
    const bool needsOnlyResources =
        !question.enlarged.empty() && question.purchase->today > 0 && question.purchase->keepsToday &&
        runner.outcomeUnlessShort(pointOfMix(question, nothing, atHorizon), confirming).value_or(PlanOutcome{}).enough;
    const auto cellOf = [&](const Mix& mix, double demand) {
        const PlanPoint point = pointOfMix(mix == nothing && !needsOnlyResources ? asked : question, mix, demand);
        const std::optional<PlanOutcome> cell = runner.outcomeUnlessShort(point, runs);
        return cell && cell->enough && demand == atHorizon ? runner.outcomeUnlessShort(point, confirming) : cell;
    };
    const auto counted = [&](const std::optional<PlanOutcome>& cell) {
        result.runs += cell ? cell->runs : 0;
        return cell ? mixOutcomeOf(question, *cell) : MixOutcome{true, true, true};
    };
    const auto outcomeOf = [&](const Mix& mix, double demand) { return counted(cellOf(mix, demand)); };
    const auto withoutReclaims = [&](const Mix& mix, double demand) {
        PlanQuestion steady = question;
        for (Offer& offer : steady.purchase->offers) offer.isSpot = false;
        return counted(runner.outcomeUnlessShort(pointOfMix(steady, mix, demand), runs));
    };
    const Purchase purchase = choosePurchase(
        *question.purchase, {outcomeOf, 1.0 * subject.cores, affordable, !settingsOfDemand(subject, 2).empty(), withoutReclaims});
    result.question.axes = {{kClusterNodes, {}}};
    result.question.fillsSizes = result.question.growsSizes = false;
    for (const PurchaseOption& option : purchase.options) {
        const std::optional<PlanOutcome> cell = cellOf(option.mix, atHorizon);
        if (!cell) return runner.status() ? failure("interrupted") : runner.status().error();
        PlanPoint& varied = result.question.listed.emplace_back(cell->point);
        ranges::erase_if(varied, [](const Setting& each) { return each.path != kClusterNodes && each.path != kClusterAdd; });
        result.question.axes[0].values.push_back(ranges::find(cell->point, kClusterNodes, &Setting::path)->value);
        result.outcomes.push_back(*cell);
    }
    if (purchase.answer().isToday() && !needsOnlyResources) result.question.enlarged.clear();
    if (result.answer().nodes > 0) result.usualRun = runner.examine(result.answer());
    result.settled = true;
    return purchase;
}

}  // namespace loom
