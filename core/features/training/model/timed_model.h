// What the systems do alike with a model that is given by its times.
#pragma once

#include "core/features/training/model/training_job.h"
#include "core/systems/stated_times.h"

namespace loom {

// The model with its times on a node of `speed` flop/s.
TimedModel timedModelAt(TimedModel model, double speed, const SystemInput& input, SystemPlan& plan);
// For a plan that does not send such a model layer by layer.
void warnOfUnusedLayers(const TrainingJob& job, SystemPlan& plan);

}  // namespace loom
