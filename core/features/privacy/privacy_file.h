// The key "privacy": its declaration, and what it does to a scenario.
#pragma once

#include "core/extension/scenario_hooks.h"
#include "core/features/privacy/privacy.h"
#include "core/io/fields/fields.h"
#include "core/scenario/scenario.h"

namespace loom {

void describePrivacy(Fields& f, Privacy& privacy);
void addPrivacyUnderSystem(const ScenarioFile& file, Listing<CoordinatorKey>& keys);

// Sets the Residency, and narrows TaskTerms::on to the nodes that the rules allow. Schedulers, retries, speculation and
// autoscalers all respect that, so none of them knows of the rules. Fails where a task has no such node.
Status applyPrivacyRules(Scenario& scenario);
// The same, and checks that the allowed nodes can run the tasks.
Status resolvePrivacy(Scenario& scenario);
// Warns of a device that moves to another region. The devices must have been resolved.
void warnOfRoaming(Scenario& scenario);

}  // namespace loom
