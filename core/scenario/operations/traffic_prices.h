// Which price applies to data on its way between two nodes.
#pragma once

#include "core/scenario/operations/billing_tariff.h"

namespace loom {

// `crossed` is the boundary between the nodes. It matters only if the row names boundaries.
bool isTrafficOf(const TrafficPrice& row, const NodeInfo& from, const NodeInfo& to, Boundary crossed);

}  // namespace loom
