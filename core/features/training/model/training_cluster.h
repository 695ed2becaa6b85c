// The platform that a training job takes where a scenario names none.
#pragma once

#include "core/base/spec.h"
#include "core/features/training/model/training_job.h"

namespace loom {

// The platform has room for what the system's parameters name: GPUs, workers, a split, spares. Where they leave the size open, a
// transformer gets the fewest servers of H100, a power of two, on which it fits. `system` need not be checked; what is wrong in
// it is ignored.
Spec clusterForTraining(const TrainingJob& job, const Spec& system);

}  // namespace loom
