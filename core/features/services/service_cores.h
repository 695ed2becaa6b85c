// The cores that compute at the instances of a service's first tier, read from the records of its requests.
#pragma once

#include <memory>

#include "core/results/trace/computing_cores.h"
#include "core/systems/system.h"

namespace loom {

// Null if the plan is that of no service. The plan must outlive it.
std::unique_ptr<ComputingCores> serviceCores(const SystemPlan& plan);

}  // namespace loom
