// The rows of lessonLaws() about training on GPUs.
#pragma once

#include <span>

#include "app/common/course/lesson_law.h"

namespace loom {

std::span<const LessonLaw> lawsOfTraining();

}  // namespace loom
