// Declares and resolves the key "storage".
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeStorage(Fields& f, Storage& storage);
// The graph, the platform and the autoscaler must have been resolved.
Status resolveStorage(Scenario& scenario);
// Lets an estimator of the scenario's graph, or of one of its members, know where stored inputs lie.
Estimator withStoredInputs(Estimator estimate, const Scenario& scenario);

}  // namespace loom
