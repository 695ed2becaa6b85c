// The rows of lessonLaws() about people who vote.
#pragma once

#include <span>

#include "app/common/course/lesson_law.h"

namespace loom {

std::span<const LessonLaw> lawsOfCrowds();

}  // namespace loom
