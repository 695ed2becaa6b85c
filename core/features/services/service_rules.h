// The invariants of a service, checked from its records without the driver's code.
#pragma once

#include "core/features/services/service_plan.h"

namespace loom {

std::unique_ptr<RuleFold> serviceRules(const ServicePlan& plan);

}  // namespace loom
