// Cuts a dataflow into stages as Spark's DAGScheduler does: at every shuffle and broadcast. Inside core/features/dataflow/model
// only.
#pragma once

#include "core/features/dataflow/model/dataflow.h"

namespace loom {

// Sets stages, lastStages and tasks from datasets and actions.
Status cutIntoStages(Dataflow& flow);

}  // namespace loom
