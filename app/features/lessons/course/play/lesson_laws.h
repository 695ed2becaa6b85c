// The formulas of core/model/laws that expressions can call, as in law("mm1", 0.95, 1).
#pragma once

#include <span>
#include <string_view>
#include <vector>

#include "app/common/course/lesson_law.h"
#include "app/features/lessons/course/play/lesson_run.h"
#include "core/base/result.h"

namespace loom {

std::span<const LessonLaw> lessonLaws();

Result<LessonMeasure> computeLaw(std::string_view id, std::span<const double> arguments);
// The arguments must be ones that computeLaw() accepts.
std::vector<LawFigure> figuresBesideLaw(const LessonLaw& law, std::span<const double> arguments);
// Returns null for an unknown id.
const LessonLaw* findLessonLaw(std::string_view id);

}  // namespace loom
