// `lesson fill`: writes the computed numbers into a lesson's text.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "app/features/lessons/course/play/lesson_run.h"
#include "core/base/result.h"

namespace loom {

struct FilledLesson {
    std::string bytes{};          // the lesson, in its original encoding and line ends
    std::size_t changed = 0;      // how many numbers changed
    std::vector<Error> faults{};  // if there are any, the lesson is unchanged
};

FilledLesson fillLesson(const std::string& bytes, const std::string& file, RealRunCache* cache = nullptr);

}  // namespace loom
