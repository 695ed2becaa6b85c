// The invariants of serving: every request ends once and with exactly its tokens, and no replica exceeds its limits.
#pragma once

#include "core/features/serving/system/serving_plan.h"

namespace loom {

// The plan must outlive the rules.
std::unique_ptr<RuleFold> servingRules(const ServingPlan& plan);

}  // namespace loom
