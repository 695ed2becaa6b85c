// The checker's rule that schedulers give a node up only when the failure detector has said so.
#pragma once

#include <memory>

#include "core/model/process/program.h"
#include "core/scenario/scenario.h"

namespace loom {

// They need every record of a run in full detail. The scenario has a detector, and must outlive them.
std::unique_ptr<RuleFold> verdictRulesFor(const Scenario& scenario);

}  // namespace loom
