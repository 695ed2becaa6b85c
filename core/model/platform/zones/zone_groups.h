// Which nodes of a tree of zones can work together.
#pragma once

#include "core/model/platform/zones/zone_tree.h"

namespace loom {

// Of the groups of nodes that all reach each other, the one with the greatest sum of `weights` (by node, not negative). The
// lowest index breaks a tie. Nodes of weight 0 are left out.
std::vector<NodeId> heaviestGroup(const ZoneTree& tree, std::span<const double> weights);

}  // namespace loom
