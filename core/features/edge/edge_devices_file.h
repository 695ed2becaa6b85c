// Reads and resolves the key "edgeDevices".
#pragma once

#include "core/model/platform/edge_device_spec.h"
#include "core/scenario/scenario.h"

namespace loom {

class Fields;

void describeEdgeDevices(Fields& f, std::vector<EdgeDeviceSpec>& devices);
// Replaces the scenario's platform by one that has the devices. Programs must have been resolved.
Status resolveEdgeDevices(Scenario& scenario);

}  // namespace loom
