#include "core/features/durability/durability_text.h"

#include <array>
#include <charconv>
#include <cmath>

#include "core/base/units.h"
#include "core/features/durability/durability.h"

namespace loom {

namespace {

std::string digitsText(double value, std::chars_format format, int decimals) {
    std::array<char, 32> text{};
    return {text.data(), std::to_chars(text.data(), text.data() + text.size(), value, format, decimals).ptr};
}

}  // namespace

std::string chanceTextBelow(double chance, double greater) {
    if (chance == 0) return "0";
    if (greater < 1e-4 || chance < 1e-6) return digitsText(chance, std::chars_format::scientific, 2);
    return formatNumber(chance * 100, chance > 0.999 ? 5 : 3) + " %";
}

std::string ninesText(double chance) { return chance > 0 ? digitsText(ninesOf(chance), std::chars_format::fixed, 1) : "-"; }

std::string longTimeText(double seconds) {
    constexpr double kYear = 365.25 * 86400;
    if (!std::isfinite(seconds)) return "never";
    if (seconds >= 1e6 * kYear) return digitsText(seconds / kYear, std::chars_format::scientific, 2) + " y";
    if (seconds >= kYear) return formatNumber(seconds / kYear, 3) + " y";
    return formatDuration(seconds);
}

}  // namespace loom
