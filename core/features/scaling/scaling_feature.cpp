#include <memory>
#include <optional>

#include "core/extension/core_feature.h"
#include "core/features/scaling/autoscaling_file.h"
#include "core/features/scaling/scaling_history.h"
#include "core/features/scaling/scaling_rules.h"
#include "core/features/scaling/scaling_section.h"
#include "core/results/trace/checker/added_rules.h"
#include "core/scenario/key_group.h"
#include "core/scenario/resolve/resolve_steps.h"

namespace loom {

namespace {

void addScalingScenarioKeys(Listing<KeyGroup<ScenarioFile>>& keys) {
    keys.add("privacy", {{"autoscaler", describeAutoscaling, "users"}});
}

void addScalingFailureKeys(Listing<KeyGroup<FailurePlan>>& keys) { keys.add("restarts", {{"spot", describeSpotNodes}}); }

void addScalingResolveSteps(Listing<ResolveStep>& steps) {
    steps.add("workloads", {{"failures.spot", resolveSpotNodes}, {"autoscaler", resolveAutoscaling}});
}

void addScalingCheckerRules(AddedRules& rules) { rules.ofNodes.push_back(std::make_unique<ScalingRules>(rules.state)); }

std::optional<double> readScaleSteps(const RunMeasures& of) {
    if (of.run().detail == RecordDetail::none) return std::nullopt;
    return of.run().scenario->file.autoscaling.rule ? static_cast<double>(scalingHistoryOf(*of.run().trace).steps.size()) : 0;
}

std::optional<double> readSpotReclaims(const RunMeasures& of) {
    if (of.run().detail == RecordDetail::none) return std::nullopt;
    return of.run().scenario->file.failures.spot.empty() ? 0 : static_cast<double>(scalingHistoryOf(*of.run().trace).reclaimed);
}

void addScalingMetrics(Listing<MeasureDef>& metrics) {
    metrics.add("preemptions", {{"scaleSteps", Text(), MeasureUnit::count, Better::less, "steps of the autoscaler",
                                 readScaleSteps, MeasureListing::ifAny, Text("the records of nodes")},
                                {"spotReclaims", Text(), MeasureUnit::count, Better::less, "times a spot node was taken back",
                                 readSpotReclaims, MeasureListing::ifAny, Text("the records of nodes")}});
}

void addScalingSection(Listing<RunSection>& sections) {
    sections.add("timeSplit", {{"scaling",
                                [](const RunSectionInput& in) {
                                    return in.hasRecords() &&
                                           (in.scenario().file.autoscaling.rule || !in.scenario().file.failures.spot.empty());
                                },
                                scalingSection,
                                "failovers",
                                {"spot", "autoscaler"}}});
}

}  // namespace

CoreFeature scalingCoreFeature() {
    CoreFeature feature;
    feature.addScenarioKeys = addScalingScenarioKeys;
    feature.addFailureKeys = addScalingFailureKeys;
    feature.addResolveSteps = addScalingResolveSteps;
    feature.addCheckerRules = addScalingCheckerRules;
    feature.addMetrics = addScalingMetrics;
    feature.addSections = addScalingSection;
    return feature;
}

}  // namespace loom
