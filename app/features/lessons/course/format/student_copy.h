#pragma once

#include <string>

#include "app/features/lessons/course/format/lesson.h"

namespace loom {

// The lesson's source for the engine of a web page. It has the same stops and runs, but `cures`, the prose and the teacher's
// comments are made illegible.
std::string studentCopyOf(const Lesson& lesson);

}  // namespace loom
