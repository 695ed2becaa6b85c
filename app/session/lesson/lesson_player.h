// The lesson that is being played.
#pragma once

#include "app/session/lesson/lesson_progress.h"

namespace loom {

class LessonPlayer {
public:
    [[nodiscard]] LessonProgress& progress() { return progress_; }

private:
    LessonProgress progress_;
};

}  // namespace loom
