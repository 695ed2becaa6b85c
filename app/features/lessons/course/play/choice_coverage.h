// Whether a question on real runs has exactly one right choice on every computer.
#pragma once

#include "app/features/lessons/course/format/lesson.h"
#include "app/features/lessons/course/play/lesson_run.h"
#include "core/base/result.h"

namespace loom {

// Varies one measured value at a time while the others are 1, and bisects to wherever the right choice changes. The cause of
// the error names values with a gap or an overlap. The real runs must be made; their times play no part.
Status checkChoiceCoverage(const AskBlock& ask, const LessonRuns& runs);

}  // namespace loom
