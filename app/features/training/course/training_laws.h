// The rows of lessonLaws() about training on GPUs.
#pragma once

#include <span>

#include "app/features/lessons/course/play/lesson_laws.h"

namespace loom {

std::span<const LessonLaw> lawsOfTraining();

}  // namespace loom
