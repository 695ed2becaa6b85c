#include "sim/features/planning/plan_evidence.h"

#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/units.h"
#include "core/systems/system.h"
#include "sim/features/planning/added_nodes.h"
#include "sim/features/planning/round_values.h"
#include "sim/features/planning/waits/advice.h"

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
    std::uint32_t tooFew = 0, roomy = cell.nodes;
    for (std::size_t i = 0; i < result.outcomes.size(); ++i) {
        const PlanOutcome& each = result.outcomes[i];
        if (each.nodes < least) tooFew = std::max(tooFew, each.nodes);
        if (each.nodes > 0 && each.runs > 0 && each.goals.front().simulated == 0) roomy = std::min(roomy, each.nodes);
    }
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
    if (cell.enough && roomy < cell.nodes && question.subject->record != nullptr && question.variesOnlyNodes())
        all.push_back(
            Message("The simulation has no such waiting from %1 nodes on; the rest is extrapolated from the record.", {roomy}));
    return all;
}

Evidence evidenceOf(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    if (subject.scenario->system == nullptr || subject.scenario->system->errorFactor == 1) return subject.evidence;
    Evidence evidence = evidenceOfCell(subject, result.answer());
    if (const PlanOutcome& other = result.outcomes[result.chosen == 0 ? result.outcomes.size() - 1 : 0];
        evidence.recorded.empty()) {
        evidence = evidenceOfCell(subject, other);
        evidence.assumptions = {
            Message("The answer is the cluster of the log, on which it is replayed. Only the others are predictions.")};
    }
    evidence.assumptions.insert(evidence.assumptions.begin(), subject.evidence.assumptions.begin(),
                                subject.evidence.assumptions.end());
    return evidence;
}

}  // namespace loom
