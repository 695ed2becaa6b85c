// What the ranks of a gang use, for the bill.
#pragma once

#include <memory>

#include "core/results/bill/system_usage.h"

namespace loom {

// Null unless the plan is one of ranks.
std::unique_ptr<SystemUsage> makeGangUsage(const SystemPlan& plan, const UsageMeters& meters);

}  // namespace loom
