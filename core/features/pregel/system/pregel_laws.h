// What formulas say of a job under Pregel while nothing fails.
#pragma once

#include <cstdint>

#include "core/features/pregel/system/pregel_placement.h"

namespace loom {

// The seconds that the checkpoint before a superstep takes: the fullest node writes its state to as many disks as there are
// replicas, and every node takes as much from the others.
double pregelSaveSeconds(const PregelPlan& plan, std::uint32_t superstep, const PregelPlacement& placement);

}  // namespace loom
