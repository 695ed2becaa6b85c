// The places at which a scenario itself puts data: the storage node, and the nodes that store checkpoints.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// Refuses a scenario whose storage node or checkpoints would hold data outside its regions whatever the scheduler does. The
// checkpoints must be resolved.
Status checkDataAtRest(const Scenario& scenario);

}  // namespace loom
