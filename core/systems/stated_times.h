// Converts the computing times that a job states from the reference speed to that of a node.
#pragma once

#include "core/features/training/model/training_job.h"
#include "core/model/platform/reference_speed.h"
#include "core/systems/system.h"

namespace loom {

// Returns `factor`, or 1 for a run that was saved before times had a reference speed. Where they differ, it raises the plan's
// `savedFormat`.
double timeFactorInForce(double factor, const SystemSetting& setting, SystemPlan& plan);

// The model with its times on a node of `speed` flop/s.
TimedModel timedModelAt(TimedModel model, double speed, const SystemInput& input, SystemPlan& plan);

}  // namespace loom
