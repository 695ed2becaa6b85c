// The units of questions and figures. Expressions compute in seconds, bytes and shares; people answer and read in these.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/base/result.h"
#include "core/base/units.h"

namespace loom {

struct LessonUnit {
    Dimension dimension = Dimension::number;
    double size = 1;  // in the base unit: 3600 for "h", 0.01 for "%"
};

// None for a word that only names what is counted: "rounds", "times".
std::optional<LessonUnit> lessonUnit(std::string_view word);

// A typed number in `unit`. For "s": "4.1", "4,1", "４．１", "4.1 秒" and "4100 ms" all give 4.1.
Result<double> parseGuess(std::string_view typed, std::string_view unit);

// "9.297 s" of a number that is in `unit` already.
std::string numberWithUnit(double value, std::string_view unit);

}  // namespace loom
