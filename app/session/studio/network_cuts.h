// Partitions of the network that a person begins and ends at the cursor. Each forks the run on show.
#pragma once

#include <vector>

#include "core/base/id.h"

namespace loom {

class Studio;

// Parts `nodes` from `others`, or without those from all other nodes, until the network is healed.
void cutNetwork(Studio& studio, const std::vector<NodeId>& nodes, const std::vector<NodeId>& others = {});
// A partition of the document's failure plan holds at the cursor.
bool networkIsCut(Studio& studio);
// Ends every partition that holds at the cursor.
void healNetwork(Studio& studio);

}  // namespace loom
