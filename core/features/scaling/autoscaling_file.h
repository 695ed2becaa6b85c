// Declares and resolves the keys "autoscaler" and "failures.spot".
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeAutoscaling(Fields& f, Autoscaling& scaling);
void describeSpotReclaims(Fields& f, SpotReclaims& spot);
// The graph and the platform must have been built.
Status resolveAutoscaling(Scenario& scenario);

}  // namespace loom
