// The key "privacy": its declaration, and what it does to a scenario.
#pragma once

#include "core/io/fields/fields.h"
#include "core/scenario/scenario.h"

namespace loom {

void describePrivacy(Fields& f, Privacy& privacy);

// Sets Scenario::residency, and narrows TaskTerms::on to the nodes that the rules allow. Schedulers, retries, speculation and
// autoscalers all respect that, so none of them knows of the rules. Fails where a task has no such node.
Status resolvePrivacy(Scenario& scenario);

}  // namespace loom
