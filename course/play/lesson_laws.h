// law("mm1", 0.95, 1) in expressions: laws of core/laws with the author's numbers.
#pragma once

#include <span>
#include <string_view>

#include "core/base/result.h"
#include "course/play/lesson_run.h"

namespace loom {

struct LessonLaw {
    const char* id = "";         // of the catalogue of laws
    const char* arguments = "";  // their names, with commas between them
    const char* gives = "";      // what the value is
    std::string_view kinds{};    // a letter for each: x at least 0, p from 0 to 1, n a whole number from 1 to 10,000
    const char* unit = "";       // as of LessonMeasure
    double (*compute)(const double* arguments) = nullptr;
};
std::span<const LessonLaw> lessonLaws();

Result<LessonMeasure> computeLaw(std::string_view id, std::span<const double> arguments);

}  // namespace loom
