// Durations with few digits, for sentences.
#pragma once

#include <string>

namespace loom {

// In seconds, minutes, hours or days.
std::string roughDuration(double seconds, int digits = 2);
// With three digits, also below a second.
std::string briefDuration(double seconds);

}  // namespace loom
