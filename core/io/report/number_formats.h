// How numbers are shown to people. Each function gives kNoFigure for a number that is not finite.
#pragma once

#include <string>

#include "core/base/units.h"

namespace loom {

using NumberFormat = std::string (*)(double value);

// Shown in place of a missing number, such as a time that never comes.
inline constexpr const char* kNoFigure = "-";

std::string figure(double value, int digits);  // significant digits
std::string seconds(double value);             // "12.35 s"
std::string bytesText(double value);           // "1.5 GB"
std::string percentOf(double share);           // "12.3 %" of 0.123
// Formats `value` in the unit that seconds(mean) uses: 0.4 s beside 12.3 s.
std::string secondsBeside(double value, double mean, int digits = 3);
// "+12.3 %" of `value` against `base`.
std::string percentDifference(double value, double base);

// The step between the ticks of an axis: the first of 1, 2 or 5 times a power of ten that reaches `least`, which is positive.
double roundTickStep(double least);
// The same in this unit. Steps of minutes and longer units may also be 15 or 30 of them.
double roundTickStep(double least, TimeUnit unit);

}  // namespace loom
