// The formulas of core/laws that expressions can call, as in law("mm1", 0.95, 1).
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "app/features/lessons/course/play/lesson_run.h"
#include "core/base/result.h"

namespace loom {

// A further result of a formula, which `clusterloom formulas` prints below the main value.
struct LawFigure {
    std::string name;
    double value = 0;
    const char* unit = "";  // a unit of LessonMeasure
};

struct LessonLaw {
    const char* id = "";         // the id in lawCatalog()
    const char* arguments = "";  // the arguments' names, separated by commas
    const char* gives = "";      // what the value is
    // One letter per argument: x at least 0, p from 0 to 1, n a whole number from 1 to 10,000, z one from 0. A capital may be
    // left out, with all that follow it, and is 0 then.
    std::string_view kinds{};
    const char* unit = "";  // a unit of LessonMeasure
    double (*compute)(const double* arguments) = nullptr;
    std::vector<LawFigure> (*beside)(const double* arguments) = nullptr;
};
std::span<const LessonLaw> lessonLaws();

Result<LessonMeasure> computeLaw(std::string_view id, std::span<const double> arguments);
// The arguments must be ones that computeLaw() accepts.
std::vector<LawFigure> figuresBesideLaw(const LessonLaw& law, std::span<const double> arguments);
// Returns null for an unknown id.
const LessonLaw* findLessonLaw(std::string_view id);

}  // namespace loom
