// Converts the times of a model from the reference speed to that of a node.
#pragma once

#include "core/features/training/model/training_job.h"
#include "core/systems/stated_times.h"

namespace loom {

// The model with its times on a node of `speed` flop/s.
TimedModel timedModelAt(TimedModel model, double speed, const SystemInput& input, SystemPlan& plan);

}  // namespace loom
