// The parameters of the system `quantum`.
#pragma once

#include <array>
#include <cstdint>

#include "core/base/spec.h"
#include "core/base/time.h"

namespace loom {

// For how long the loop keeps a QPU once it has queued for it: for one job, across iterations, or for the jobs of one iteration.
enum class QuantumMode : std::uint8_t { job, session, batch };

// A window begins at every positive multiple of `every`, and is shorter than that.
struct CalibrationWindow {
    Time every, length;
};

// quantumEntry() describes the members. Times that are numbers are in seconds.
struct QuantumSettings {
    explicit QuantumSettings(const Params& params);

    // The first time from `time` on that lies in no calibration window. calibrationShare() must be below 1.
    [[nodiscard]] Time afterCalibration(Time time) const;
    [[nodiscard]] double calibrationShare() const;

    QuantumMode mode;
    double tenantLoad, tenantJob;
    std::uint32_t tenants;
    bool fairShare;
    Time wait, sessionLimit;
    double loadTime, repetitionDelay;
    std::array<CalibrationWindow, 2> calibrations;
    bool holdsHosts;
    Time hostWait;
    double gateError, readoutError, drift;
    double pricePerSecond, pricePerShot, pricePerJob;
    std::uint32_t attempts;
    Time timeout;
};

RegistryEntry quantumEntry();

}  // namespace loom
