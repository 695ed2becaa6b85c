#include <optional>

#include "core/extension/core_feature.h"
#include "core/features/privacy/data_at_rest.h"
#include "core/features/privacy/privacy.h"
#include "core/features/privacy/privacy_file.h"
#include "core/features/privacy/privacy_measures.h"
#include "core/features/privacy/privacy_section.h"
#include "core/features/privacy/residency.h"
#include "core/features/privacy/residency_rules.h"
#include "core/results/measures/service_needs.h"
#include "core/scenario/key_group.h"
#include "core/scenario/resolve/resolve_steps.h"

namespace loom {

namespace {

const Scenario* scenarioBeforePrivacyRules(const Scenario& scenario) {
    return scenario.part<Residency>() != nullptr ? scenario.part<Residency>()->unrestricted.get() : nullptr;
}

void addPrivacyScenarioKeys(Listing<KeyGroup<ScenarioFile>>& keys) {
    keys.add("missingWorkload", {{"privacy", describeSettings<Privacy, describePrivacy>}});
}

void addPrivacyResolveSteps(Listing<ResolveStep>& steps) {
    steps.add(kAtFront, {{"privacy", resolvePrivacy, applyPrivacyRules}});
    steps.add("edgeDevices", {{"roaming", warningStep<warnOfRoaming>}});
    steps.add("devices", {{"dataAtRest", [](Scenario& scenario) { return checkDataAtRest(scenario); }}});
}

DataRestrictions restrictionsByResidency(const Scenario& scenario) {
    const Residency* residency = scenario.part<Residency>().get();
    if (residency == nullptr) return {};
    return [residency](DataId data, NodeId holder) {
        if (!residency->isRestricted(data)) return DataPermission::unrestricted;
        return residency->mayHold(data, holder) ? DataPermission::allowed : DataPermission::forbidden;
    };
}

Message whyConfinedByResidency(const Scenario& scenario, TaskId task) {
    const Residency* residency = scenario.part<Residency>().get();
    if (residency == nullptr || !scenario.graph->terms(task).statedOn) return {};
    const Restriction& restriction = residency->restrictionOf(task);
    return Message("The privacy rules allow its data in %1%select{|, and it runs in an enclave}2.",
                   {residency->regionsText(restriction), restriction.enclave});
}

void addPrivacySection(Listing<RunSection>& sections) {
    sections.add("bill", {{"privacy", [](const RunSectionInput& in) { return in.scenario().part<Residency>() != nullptr; },
                           privacySection}});
}

std::optional<ScenarioFile> withoutPrivacyRules(const Scenario& scenario) {
    if (scenario.part<Residency>() == nullptr) return std::nullopt;
    ScenarioFile file = scenario.file;
    file.of<Privacy>() = {};
    return file;
}

Message privacyViolationsIn(const RunMeasures& of) {
    const PrivacyAudit* audit = measuredPrivacy(of);
    return audit != nullptr && audit->violations > 0 ? Message("a privacy rule is broken") : Message();
}

}  // namespace

CoreFeature privacyCoreFeature() {
    CoreFeature feature;
    feature.addScenarioKeys = addPrivacyScenarioKeys;
    feature.addCoordinatorKeys = addPrivacyUnderSystem;
    feature.addResolveSteps = addPrivacyResolveSteps;
    feature.withStatedGraph = scenarioBeforePrivacyRules;
    feature.addCheckerRules = addResidencyRules;
    feature.dataRestrictions = restrictionsByResidency;
    feature.whyConfined = whyConfinedByResidency;
    feature.addMetrics = addPrivacyMetrics;
    feature.addSections = addPrivacySection;
    feature.baselineOf = withoutPrivacyRules;
    feature.addShortcomings = [](Listing<ShortcomingRule>& rules) {
        rules.add(kAtEnd, {{"residencyViolations", privacyViolationsIn}});
    };
    return feature;
}

}  // namespace loom
