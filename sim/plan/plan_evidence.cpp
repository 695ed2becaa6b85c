#include "sim/plan/plan_evidence.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/systems/system.h"
#include "sim/plan/added_nodes.h"
#include "sim/plan/round_values.h"

namespace loom {

std::string contradictionSentence(const PlanResult& result) {
    const std::optional<std::size_t> goal = result.contradictedGoal();
    if (!goal) return {};
    const PlanMeasure& measure = result.question.goals[*goal].measure;
    return "Nothing can be promised: the log records " + roughDuration(measure.error.recorded) + " for '" + measure.name +
           "', and the simulation explains only " + roughDuration(measure.error.replayed) + " of that.";
}

std::vector<std::string> rangeSentences(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const PlanOutcome& cell = result.answer();
    if (cell.unfinished == cell.runs) return {};
    std::vector<std::string> all = cell.enough ? addedNodesSentences(*question.subject, cell) : std::vector<std::string>();
    const std::size_t added = all.size();
    for (std::size_t i = 0; i < question.goals.size(); ++i) {
        const PlanMeasure& measure = question.goals[i].measure;
        const Prediction value = result.predicted(result.chosen, i);
        if (!measure.error.isKnown() || !std::isfinite(value.high) || value.low == value.high) continue;
        all.push_back("With the model's error, " + (measure.isEnd() ? "the time" : "'" + measure.name + "'") + " lies between " +
                      roughDuration(value.low) + " and " + roughDuration(value.high) + ".");
    }
    const auto [least, most] = result.sizeRange();
    if (all.size() == added || least == 0 || !std::ranges::all_of(question.goals, &PlanGoal::wantsLess)) return all;
    if (most == 0)
        all.push_back("The goal takes at least " + std::to_string(least) + " nodes, and no size that was tried is safe.");
    else if (most > least)
        all.push_back("The goal takes " + std::to_string(least) + " to " + std::to_string(most) + " nodes.");
    return all;
}

Evidence evidenceOf(const PlanResult& result) {
    const PlanSubject& subject = *result.question.subject;
    if (subject.scenario->system == nullptr || subject.scenario->system->errorFactor == 1) return subject.evidence;
    Result<ScenarioFile> file = scenarioOfRun(subject, result.answer().point, 0);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file), nullptr, *subject.imports) : file.error();
    Evidence evidence = scenario && (*scenario)->system != nullptr ? (*scenario)->system->evidence : Evidence{};
    evidence.assumptions.insert(evidence.assumptions.begin(), subject.evidence.assumptions.begin(),
                                subject.evidence.assumptions.end());
    return evidence;
}

}  // namespace loom
