#include "sim/features/planning/subject/default_question.h"

#include <algorithm>
#include <set>

#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/io/text/lines.h"
#include "core/model/platform/edge_device_spec.h"
#include "core/model/platform/location.h"
#include "core/scenario/sites/deployment.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"
#include "sim/features/planning/subject/round_values.h"
#include "sim/features/planning/subject/waits/wait_causes.h"

namespace loom {

namespace {

// Labels and pinned tasks do not count: version 1.7 accepted them, and their plans must go on varying the number of nodes.
bool statesSitesOrDevices(const ScenarioFile& file) {
    bool hasRequests = false;
    forEachWorkloadSource(file, [&](const WorkloadSource& source, const std::string&) {
        const Spec* generator = std::get_if<Spec>(&source);
        hasRequests = hasRequests || (generator != nullptr && generator->name == "requests");
    });
    return hasRequests || std::holds_alternative<SitePlatform>(file.platform) || !file.of<EdgeDeviceSpecs>().empty() ||
           !file.deployment.empty();
}

// Sites at the edge and in a cloud have no one number of nodes, so the deployment is varied where nothing else is.
bool choosesDeploymentByDefault(const PlanSubject& subject) {
    if (!statesSitesOrDevices(*subject.file)) return false;
    return !subject.file->autoscaling.rule && ranges::count(usualDeployments(subject), kTierDeployments[0]) > 0;
}

}  // namespace

std::vector<std::string> usualDeployments(const PlanSubject& subject) {
    const Platform& platform = *subject.scenario->platform;
    bool hasEdge = false;
    std::set<std::string> providers;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        if (NodeId(n) == platform.storage() && !platform.computes(NodeId(n))) continue;
        const NodeLocation at = locationOf(platform.node(NodeId(n)));
        hasEdge = hasEdge || at.tier == NodeTier::edge;
        if (at.tier == NodeTier::cloud) providers.emplace(at.provider);
    }
    if (hasEdge && !providers.empty()) return {std::begin(kTierDeployments), std::end(kTierDeployments)};
    providers.erase("");
    if (providers.size() < 2) return {};
    return {providers.begin(), providers.end()};
}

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
    // A system that states a goal for a plan is sized.
    if (plan == nullptr || !plan->system->variesByDefault || !plan->defaultGoal.empty() || subject.ofPeople) return std::nullopt;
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

}  // namespace loom
