// Whether to compute on a device or on a server, without a queue at either.
#pragma once

#include <limits>

namespace loom::laws {

// W / f_l against D/B_up + RTT + W/f_r + O/B_down, in flop, bytes and seconds.
struct Offload {
    double localRate = 0, remoteRate = 0;
    double input = 0, uplink = 0, output = 0, downlink = 0, roundTrip = 0;
    [[nodiscard]] double transfer() const { return input / uplink + roundTrip + output / downlink; }
    [[nodiscard]] double local(double work) const { return work / localRate; }
    [[nodiscard]] double remote(double work) const { return transfer() + work / remoteRate; }
    // The work above which the server answers sooner; infinite if it is no faster than the device.
    [[nodiscard]] double breakEven() const {
        return remoteRate > localRate ? transfer() / (1 / localRate - 1 / remoteRate) : std::numeric_limits<double>::infinity();
    }
};

}  // namespace loom::laws
