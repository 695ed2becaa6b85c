// The sets of nodes that programs declare, as outlines in the live cluster.
#pragma once

#include "app/common/picture/cluster_frame.h"
#include "core/features/programs/protocols/drawn/drawn_history.h"

namespace loom::picture {

// Draws the sets of the selected process if it has any, and otherwise the newest ones.
void drawNodeSets(const ClusterFrame& frame, const DrawnHistory& drawn);

}  // namespace loom::picture
