#include "sim/features/planning/words/deployment_choice.h"

#include <algorithm>
#include <tuple>

#include "core/base/ranges.h"
#include "core/scenario/sites/deployment.h"

namespace loom {

namespace {

constexpr std::size_t kMaxDeploymentsTold = 4;

// One past the last for any other deployment.
std::ptrdiff_t tierDeploymentIndex(const std::string& deployment) {
    return std::find(std::begin(kTierDeployments), std::end(kTierDeployments), deployment) - kTierDeployments;
}

Message deploymentSentence(const PlanResult& result, std::size_t axis, std::size_t cell, const SettingNames& names) {
    PlanPoint varied = result.varied(cell);
    Message name("%select{Edge boxes|Cloud servers|Both together|The nodes of %2}1",
                 {tierDeploymentIndex(varied[axis].value), varied[axis].value});
    varied.erase(varied.begin() + static_cast<std::ptrdiff_t>(axis));
    if (!varied.empty()) name = Message(Text("%1 with %2", "plan"), {name, cellPhrase(result.question, varied, 0, names)});
    PlanOutcome outcome = result.outcomes[cell];
    if (outcome.nodes == 1) outcome.nodes = 2;  // the name is a plural
    return cellSentence(result.question, name, outcome);
}

}  // namespace

Message deploymentChoice(const PlanResult& result) {
    const PlanQuestion& question = result.question;
    const auto found = ranges::find(question.axes, kDeploymentPath, &Axis::path);
    if (found == question.axes.end()) return {};
    const std::string& choice =
        found->values[question.indexOnAxis(static_cast<std::size_t>(found - question.axes.begin()), result.chosen)];
    return result.answer().enough ? Message("Choose %select{edge boxes|the cloud|both edge boxes and the cloud|%2}1",
                                            {tierDeploymentIndex(choice), choice})
                                  : Message("No deployment that was tried can %1", {goalsPhrase(question)});
}

Message deploymentSentences(const PlanResult& result, const SettingNames& names) {
    const PlanQuestion& question = result.question;
    const auto found = ranges::find(question.axes, kDeploymentPath, &Axis::path);
    if (found == question.axes.end()) return {};
    const auto axis = static_cast<std::size_t>(found - question.axes.begin());
    const std::size_t chosen = question.indexOnAxis(axis, result.chosen);
    Messages sentences{Message("%1.", {deploymentChoice(result)}), deploymentSentence(result, axis, result.chosen, names)};
    const auto rank = [&](std::size_t cell) {
        const PlanOutcome& each = result.outcomes[cell];
        return std::tuple(each.nodes == 0, !each.enough, each.enough ? each.objective : -each.share(), each.comparedCost);
    };
    for (std::size_t value = 0; value < found->values.size() && sentences.size() <= kMaxDeploymentsTold; ++value) {
        // Where one tier is enough, both together are left to the table.
        if (value == chosen || (result.answer().enough && found->values[value] == kTierDeployments[2])) continue;
        std::optional<std::size_t> best;
        for (std::size_t cell = 0; cell < result.outcomes.size(); ++cell)
            if (question.indexOnAxis(axis, cell) == value && result.outcomes[cell].runs > 0 &&
                (!best || rank(cell) < rank(*best)))
                best = cell;
        if (best) sentences.push_back(deploymentSentence(result, axis, *best, names));
    }
    return joinSentences(sentences);
}

}  // namespace loom
