// What the form and the table of the cluster editor can change.
#pragma once

#include "app/features/editor/drawing/cluster_draft.h"

namespace loom {

// The properties refer to the draft.
std::vector<DraftProperty> clusterProperties(const ClusterDraft& draft);

}  // namespace loom
