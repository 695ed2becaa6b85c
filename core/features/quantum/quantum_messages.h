// The decisions and gauges of the system `quantum`. Their numbers are saved, so only append to them.
#pragma once

#include "core/systems/system_messages.h"

namespace loom {

enum class QuantumRule : std::uint8_t {
    submitted,
    fixedWait,
    tenantRuns,
    calibrates,
    skipsQueue,
    sessionOpens,
    sessionCloses,
    holdsHost,
    takesHost,
    unreachable
};
enum class QuantumGauge : std::uint8_t { iterations };

SystemTexts quantumTexts();

}  // namespace loom
