// The key "edgeDevices" of a scenario, as written: nodes that have a battery and a radio, and that may move or leave.
#pragma once

#include <string>
#include <vector>

#include "core/base/time.h"

namespace loom {

// The defaults are assumed values for a phone. The radio draws its power in addition to the processor's.
struct DevicePower {
    double wattHours = 0;  // 0: the device is plugged in
    double idleWatts = 0.5, peakWatts = 4;
    double sendWatts = 1.2, receiveWatts = 1, tailWatts = 0.6;
    double tail = 2;  // s for which the radio stays on after its last transfer
    friend bool operator==(const DevicePower&, const DevicePower&) = default;
};

struct DeviceMove {
    Time at;
    std::string to;  // the switch of a site
    friend bool operator==(const DeviceMove&, const DeviceMove&) = default;
};

struct EdgeDeviceSpec {
    std::string on = "device";  // as for selectNodes()
    DevicePower power;
    double dwell = 0;  // mean s between two handovers; 0: only `moves`
    std::vector<DeviceMove> moves;
    double handover = 0.05;  // s without a connection
    Time leaves = Time::never();
    double meanStay = 0;  // s until it leaves, exponentially distributed; 0: only `leaves`
    friend bool operator==(const EdgeDeviceSpec&, const EdgeDeviceSpec&) = default;
};

using EdgeDeviceSpecs = std::vector<EdgeDeviceSpec>;

}  // namespace loom
