#include "sim/features/planning/verdict/kept_answer.h"

#include <algorithm>
#include <cassert>
#include <cmath>
#include <set>
#include <sstream>

#include "core/base/join.h"
#include "core/base/units.h"
#include "sim/features/planning/subject/round_values.h"

namespace loom {

namespace {

// The window and the command line may draw different numbers of runs, so their estimates need only be close.
bool isSameMember(const std::string& kept, const std::string& present, const PlanOutcome& outcome) {
    constexpr double kSamplingError = 0.02;  // of a mean or a median, relative; assumed
    constexpr double kRounding = 0.001;      // the last kept digit of a share
    if (kept == present) return true;
    const std::size_t begin = present.rfind('=') + 1, end = std::min(present.find(' ', begin), present.size());
    const std::string name = present.substr(0, begin), unit = present.substr(end);
    if (outcome.fixed || !kept.starts_with(name) || !kept.ends_with(unit)) return false;
    const double before = settingNumber(kept.substr(begin, kept.size() - begin - unit.size()));
    if (name == "share=") return before + kRounding >= outcome.interval.low && before - kRounding <= outcome.interval.high;
    const double now = settingNumber(present.substr(begin, end - begin));
    return (name == "cost=" || name.starts_with("median(")) && std::abs(now - before) <= kSamplingError * std::abs(now);
}

std::vector<std::string> membersOfResult(const std::string& text) {
    std::vector<std::string> members;
    std::istringstream in(text);
    for (std::string member; std::getline(in >> std::ws, member, ';');) members.push_back(member);
    return members;
}

}  // namespace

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
    const std::vector<std::string> members = membersOfResult(kept);
    for (std::size_t cell = 0; cell < result.outcomes.size(); ++cell) {
        const auto isSame = [&](const std::string& a, const std::string& b) { return isSameMember(a, b, result.outcomes[cell]); };
        if (std::ranges::equal(members, membersOfResult(resultToKeep(result, cell)), isSame)) return cell;
    }
    return std::nullopt;
}

}  // namespace loom
