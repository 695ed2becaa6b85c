// The latency of long cables.
#pragma once

namespace loom::laws {

inline constexpr double kUsualFibreDetour = 1.5;  // assumed: the length of a cable over the distance that it spans

// In s. Light covers 200,000 km of glass in a second.
constexpr double fibreRoundTrip(double metres, double detour) { return 2 * metres * detour / 2e8; }

}  // namespace loom::laws
