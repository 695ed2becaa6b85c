// `lesson check`: plays a lesson without a student and says what does not hold.
#pragma once

#include <string>
#include <vector>

#include "app/features/lessons/course/play/lesson_run.h"
#include "app/features/lessons/course/play/played_lesson.h"
#include "core/base/result.h"

namespace loom {

struct CheckedAnswer {
    std::string ask{};
    int line = 0;
    bool choice = false;
    bool measured = false;  // the answer differs between computers, so `right` and `text` are unset
    double right = 0;       // as AskSolution::right
    std::string text{};
};

struct LessonCheck {
    std::vector<Error> faults{};  // sorted; includes the errors of the lesson's translations
    std::vector<CheckedAnswer> answers{};
    double seconds = 0;  // processor time of its simulated runs
};

// `maxSeconds`: the processor time that its simulated runs may take together, and each `play` and `try`; 0: no limit.
// `more` finds further faults of a lesson that has no other; it may be null.
LessonCheck checkLesson(std::string bytes, const std::string& file, double maxSeconds, RealRunCache* cache = nullptr,
                        std::vector<Error> (*more)(const PlayedLesson&) = nullptr);

}  // namespace loom
