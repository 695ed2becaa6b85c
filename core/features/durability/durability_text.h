// Formats very small probabilities and very long times.
#pragma once

#include <string>

namespace loom {

// "22.8 %", "99.993 %"; below a hundredth of a per cent "3.1e-11".
// `greater` is the upper end of an interval, or `chance` itself. The text is in per cent if `greater` is, unless it is far
// smaller.
std::string chanceTextBelow(double chance, double greater);
// "10.9"; a dash where nothing can be lost.
std::string ninesText(double chance);
// "33.1 min", "6.5 d", "198 y", "3.2e+10 y".
std::string longTimeText(double seconds);

}  // namespace loom
