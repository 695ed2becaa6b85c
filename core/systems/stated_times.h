// Converts the computing times that a job states from the reference speed to that of a node.
#pragma once

#include "core/model/platform/reference_speed.h"
#include "core/systems/system.h"

namespace loom {

// Returns `factor`, or 1 for a run that was saved before times had a reference speed. Where they differ, it raises the plan's
// `savedFormat`.
double timeFactorInForce(double factor, const SystemSetting& setting, SystemPlan& plan);

}  // namespace loom
