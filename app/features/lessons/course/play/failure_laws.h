// The rows of lessonLaws() about stragglers, failures, storage and alerts.
#pragma once

#include <span>

#include "app/features/lessons/course/play/lesson_laws.h"

namespace loom {

std::span<const LessonLaw> lawsOfFailures();

}  // namespace loom
