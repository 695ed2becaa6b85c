// The rows of lessonLaws() about people who vote.
#pragma once

#include <span>

#include "app/features/lessons/course/play/lesson_laws.h"

namespace loom {

std::span<const LessonLaw> lawsOfCrowds();

}  // namespace loom
