#include "sim/features/planning/default_question.h"

#include <algorithm>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"
#include "core/scenario/sites/deployment.h"
#include "core/systems/system.h"
#include "sim/features/planning/deployment_choice.h"
#include "sim/features/planning/round_values.h"
#include "sim/features/planning/waits/wait_causes.h"

namespace loom {

std::string statedGoal(const ScenarioFile& file) { return file.question ? file.question->goal : std::string(); }

std::string usualGoal(const PlanSubject& subject) {
    if (std::string stated = statedGoal(*subject.file); !stated.empty()) return stated;
    const std::string& stated = subject.defaultGoals.stated;
    const std::optional<RelativeGoal>& goal = subject.defaultGoals.relative;
    if (!goal) return stated;
    const bool mayBeForGroup = subject.waits && goal->metric == std::string_view(kQueueWait) && !subject.file->autoscaling.rule;
    const GroupWaits* worst = mayBeForGroup ? subject.waits->worst() : nullptr;
    // Cancelled jobs never give up in a simulation, so it has waits that nobody has seen.
    const double ofAll = mayBeForGroup && subject.waits->cancelledJobs > 0 ? subject.waits->all.p95 : goal->today;
    return stated + (stated.empty() ? "" : "; ") +
           (worst != nullptr ? GroupMetric{kQueueWait, worst->group}.name() + " < " : goal->wording) +
           formatStatedDuration(roundedUpTime(std::max((worst != nullptr ? worst->p95 : ofAll) * goal->factor, goal->least)));
}

std::optional<Axis> usualSystemAxis(const PlanSubject& subject) {
    const auto& plan = subject.scenario->system;
    if (plan == nullptr || !plan->system->variesByDefault || subject.ofPeople) return std::nullopt;
    return Axis{std::string("system.") + plan->system->variedParameter, plan->system->variedValues};
}

std::optional<Axis> usualAxis(const PlanSubject& subject) {
    if (subject.statedAxis) return subject.statedAxis;
    if (std::optional<Axis> choice = usualSystemAxis(subject)) return choice;
    if (choosesDeploymentByDefault(subject)) return Axis{kDeploymentPath, usualDeployments(subject)};
    return std::nullopt;
}

bool isSliderOfSizes(const Axis& axis, const PlanSubject& subject) {
    const std::string path = lowerCase(axis.path);
    return subject.statedAxis && axis.path == subject.statedAxis->path && axis.values == subject.statedAxis->values &&
           (path.ends_with("nodes") || path.ends_with("cores")) && std::ranges::is_sorted(axis.values, {}, settingNumber) &&
           ranges::all_of(axis.values, [](const std::string& value) { return wholeNumber(value).has_value(); });
}

Message assumedGoalSentence(const PlanSubject& subject) {
    return Message("No goal was given, so this assumes %hint{--goal }'%1'.", {usualGoal(subject)});
}

Message assumedClusterSentence(const PlanSubject& subject) {
    if (!subject.assumesCluster) return {};
    if (const double recorded = subject.scenario->recordedMakespan.value_or(0);
        recorded > 0 && subject.scenario->report.isOfOneRun())
        return Message(
            "The recorded run took %1 on %2 %plural{core|cores}2, and takes %3 here; tasks are assumed to take as long on any "
            "number.%select{%hint{ 'clusterloom analyze' tries other numbers of cores.}|}4",
            {formatDuration(recorded), subject.cores, formatDuration(subject.makespan, 3, recorded),
             subject.cluster.workersAreCores()});
    return Message("Today's cluster is assumed to have %1 %plural{node|nodes}1, with %2 %plural{core|cores}2 in all.",
                   {subject.cluster.nodes, subject.cores});
}

}  // namespace loom
