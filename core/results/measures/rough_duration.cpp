#include "core/results/measures/rough_duration.h"

#include <utility>

#include "core/base/units.h"

namespace loom {

std::string roughDuration(double seconds, int digits) {
    const auto [unit, name] = seconds >= 2 * 86'400 ? std::pair(86'400, " d")
                              : seconds >= 7200     ? std::pair(3600, " h")
                              : seconds >= 120      ? std::pair(60, " min")
                                                    : std::pair(1, " s");
    return formatNumber(seconds / unit, digits) + name;
}

std::string briefDuration(double seconds) {
    if (seconds >= 0.9995) return roughDuration(seconds, 3);
    return seconds >= 1e-3 ? formatNumber(1e3 * seconds, 3) + " ms" : formatQuantity(seconds, Dimension::time);
}

}  // namespace loom
