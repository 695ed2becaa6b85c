// The checker's rules for alerts. They know the rules' times and actions, and nothing of series or of the monitor.
#pragma once

#include <memory>

#include "core/model/process/program.h"
#include "core/scenario/scenario.h"

namespace loom {

// To be shown the records of alerts, nodeCordoned, nodeDown and runEnd. An alert changes at an evaluation; it fires when it has
// been pending for its rule's time, no sooner and no later; it is resolved only after it fired, and not within `keepFiring`; only
// a firing alert acts, as its rule says; a notification comes no sooner than its group's wait; a node is drained or fenced, and a
// run stopped, only by an alert's action. `scenario` must outlive it.
std::unique_ptr<RuleFold> alertRulesFor(const Scenario& scenario);

}  // namespace loom
