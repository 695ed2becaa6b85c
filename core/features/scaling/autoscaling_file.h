// Declares and resolves the keys "autoscaler" and "failures.spot".
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeAutoscaling(Fields& f, ScenarioFile& file);
void describeSpotNodes(Fields& f, FailurePlan& plan);
// The graph and the platform must have been built.
Status resolveSpotNodes(Scenario& scenario);
Status resolveAutoscaling(Scenario& scenario);

}  // namespace loom
