#include "core/features/scaling/scaling_section.h"

#include <algorithm>
#include <cmath>
#include <optional>
#include <string>

#include "core/base/ranges.h"
#include "core/features/scaling/scaling_history.h"
#include "core/scenario/managed_nodes.h"

namespace loom {

namespace {

void showScaleSteps(ReportSection& section, const RunSectionInput& input, const ScalingHistory& history) {
    constexpr std::size_t kStepsInSummary = 5;
    const std::size_t all = history.steps.size(), shown = input.listsAll ? all : std::min(all, kStepsInSummary);
    const auto up =
        static_cast<std::size_t>(ranges::count_if(history.steps, [](const ScaleStep& step) { return step.to > step.from; }));
    Message summary("autoscaler: %1 %plural{step|steps}1, %2 up and %3 down; %4 %plural{node|nodes}4 ordered",
                    {all, up, all - up, history.ordered});
    if (history.evicted > 0) summary += Message("; %1 %plural{attempt|attempts}1 cut off to free a node", {history.evicted});
    section.line(summary);
    // As the clock shows it, where the scenario says when it begins.
    const std::optional<WallTime> begins = input.scenario().begins();
    const auto moment = [&](std::size_t step) {
        const double time = history.steps[step].time.seconds();
        return begins ? formatWallTime(begins->plus(time)) : formatElapsed(time);
    };
    std::size_t width = 0;
    for (std::size_t i = 0; i < shown; ++i) width = std::max(width, moment(i).size());
    for (std::size_t i = 0; i < shown; ++i)
        section.details(
            {Message("%1%2  %3", {std::string(width - moment(i).size(), ' '), moment(i), scaleStepText(history.steps[i])})});
    if (shown < all) section.details({Message("(the first %1 of %2; --steps lists all)", {shown, all})});
}

ReportValue scaleStepsData(const ScalingHistory& history) {
    ReportTable steps({{"time"}, {"from"}, {"to"}, {"cause"}, {"figures"}, {"limit"}, {"why"}});
    for (const ScaleStep& step : history.steps)
        steps.add({step.time, step.from, step.to, scaleCauseWord(step.reason.cause),
                   ReportValue::list({std::llround(step.reason.first), std::llround(step.reason.second)}),
                   scaleLimitWord(step.reason.limit), scaleReasonText(step.reason)});
    return steps.data();
}

}  // namespace

ReportSection scalingSection(const RunSectionInput& input) {
    const ScenarioFile& file = input.scenario().file;
    const ScalingHistory history = scalingHistoryOf(*input.run().trace);
    ReportSection section(file.autoscaling.rule ? Text("Autoscaling") : Text("Spot nodes"));
    if (file.autoscaling.rule) {
        section.data["autoscaler"] = ReportValue::object({{"rule", file.autoscaling.rule->text()},
                                                          {"nodesOrdered", history.ordered},
                                                          {"attemptsCutOff", history.evicted},
                                                          {"steps", scaleStepsData(history)}});
        showScaleSteps(section, input, history);
        if (const auto replicas = replicasOf(input.scenario()); !replicas.empty() && replicas.front().size() > 1)
            section.line(Message("The autoscaler's steps count a replica of %1 GPUs as one node.", {replicas.front().size()}));
    }
    if (!file.failures.spot.empty()) {
        section.data["spot"] =
            ReportValue::object({{"reclaims", history.reclaimed}, {"attemptsCutOff", history.cutOffByReclaims}});
        section.line(Message("spot nodes: %1 %plural{reclaim|reclaims}1, which cut off %2 %plural{attempt|attempts}2",
                             {history.reclaimed, history.cutOffByReclaims}));
    }
    return section;
}

}  // namespace loom
