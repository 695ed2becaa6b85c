#include "sim/features/planning/search/system_resources.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "core/base/ranges.h"
#include "sim/features/planning/search/purchase_question.h"

namespace loom {

PlanPoint withSizes(PlanPoint point, const std::vector<SystemResource>& resources) {
    for (const SystemResource& each : resources) point = changedPoint(std::move(point), {{each.path, std::to_string(each.size)}});
    return point;
}

Result<PlanQuestion> withEnoughResources(PlanQuestion question, bool withMargin, RunCache& cache, Progress& progress,
                                         double demand) {
    constexpr std::size_t kLeastRuns = 8, kMostRuns = 60, kRunsOfMargin = 150, kShareOfRuns = 10;
    constexpr std::uint32_t kAmple = 4;  // times what is needed
    const PlanSubject& subject = *question.subject;
    if (subject.scenario->system == nullptr || !question.variesOnlyNodes() || !question.fillsSizes) return question;
    const std::vector<SystemResource> own = subject.scenario->system->resources(*subject.file);
    if (own.empty()) return question;
    // Only these goals gain from ample nodes.
    PlanQuestion trial = question;
    ranges::erase_if(trial.goals,
                     [](const PlanGoal& goal) { return !goal.measure.name.starts_with("system.") && !goal.isDeadline(); });
    if (trial.goals.empty()) return question;
    if (demand != 1) trial.settings = trial.pointWith(settingsOfDemand(subject, demand));
    PlanRunner runner(trial, cache, progress);
    const double most = std::ceil(demand * settingNumber(question.axes.front().values.back()));
    double nodes = most;
    const std::size_t runs =
        withMargin ? std::clamp(question.affordableRuns / 2, kLeastRuns, kRunsOfMargin)
                   : std::min(question.maxRuns, std::clamp(question.affordableRuns / kShareOfRuns, kLeastRuns, kMostRuns));
    if (withMargin) trial.share = 1;
    const auto suffice = [&](const std::vector<SystemResource>& resources) {
        const PlanPoint point = withSizes(trial.pointWith({{kClusterNodes, settingText(nodes)}}), resources);
        return runner.outcomeUnlessShort(point, runs).value_or(PlanOutcome{}).enough;
    };
    std::vector<SystemResource> chosen = own;
    for (SystemResource& each : chosen)
        each.size = kAmple * std::max(each.size, static_cast<std::uint32_t>(std::ceil(demand * each.needed)));
    bool hasEnough = suffice(own);
    while (!hasEnough && !suffice(chosen) && question.growsSizes && nodes < kAmple * most) {
        nodes *= 2;
        hasEnough = suffice(own);
    }
    if (hasEnough || !suffice(chosen)) return runner.status() ? Result<PlanQuestion>(question) : runner.status().error();
    trial.share = 1;  // a size that only just meets the goals would fail the many runs of the race
    // The deepest resource goes first, because its queue holds the workers of the others.
    for (std::size_t i = chosen.size(); i-- > 0;) {
        std::uint32_t tooFew = own[i].size - 1, enough = chosen[i].size;
        while (enough - tooFew > 1) {
            chosen[i].size = (tooFew + enough) / 2;
            (suffice(chosen) ? enough : tooFew) = chosen[i].size;
        }
        chosen[i].size = enough;
        if (enough > own[i].size) question.enlarged.push_back(chosen[i]);
    }
    if (nodes > most) question.axes.front().values.push_back(settingText(nodes));
    question.settings = withSizes(question.settings, question.enlarged);
    return runner.status() ? Result<PlanQuestion>(question) : runner.status().error();
}

}  // namespace loom
