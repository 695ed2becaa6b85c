#include "sim/features/planning/kept_answer.h"

#include <cassert>
#include <set>

#include "core/base/join.h"
#include "core/base/units.h"

namespace loom {

std::string resultToKeep(const PlanResult& result, std::size_t cell) {
    assert(cell < result.outcomes.size());
    constexpr int kKeptDigits = 3;  // smaller changes do not outdate an answer
    const PlanQuestion& question = result.question;
    const PlanOutcome& outcome = result.outcomes[cell];
    std::set<std::string> goals;  // sorted, because the window and the command line order them differently
    for (std::size_t i = 0; i < question.goals.size(); ++i) {
        const PlanGoal& goal = question.goals[i];
        goals.insert(goal.measure.name + goal.sign() + formatNumber(goal.limit));
        // An answer that meets its goals in random runs states their share instead.
        if (i < outcome.goals.size() && (outcome.fixed || !outcome.enough))
            goals.insert("median(" + goal.measure.name + ")=" + formatNumber(outcome.goals[i].median(), kKeptDigits));
    }
    // The window's answer varies only the first axis.
    const PlanPoint varied = result.varied(cell);
    const std::string members[]{"value=" + (varied.empty() ? "" : varied.front().value),
                                "nodes=" + std::to_string(outcome.nodes),
                                cell == result.chosen ? "chosen=1" : "chosen=0",
                                outcome.enough ? "enough=1" : "enough=0",
                                "share=" + formatNumber(outcome.share(), kKeptDigits),
                                "cost=" + formatNumber(outcome.comparedCost, kKeptDigits) + " " +
                                    (question.currency.empty() ? "node-hours" : question.currency),
                                joinTexts(goals, "; ")};
    return joinTexts(members, "; ");
}

std::optional<std::size_t> cellOfKeptResult(const PlanResult& result, const std::string& kept) {
    for (std::size_t cell = 0; cell < result.outcomes.size(); ++cell)
        if (resultToKeep(result, cell) == kept) return cell;
    return std::nullopt;
}

Message earlierAnswerSentence(const std::string& sentence) {
    return Message("An earlier version gave the kept answer: %1", {sentence});
}

}  // namespace loom
