// The translations of a lesson must agree in everything but their words.
#pragma once

#include <vector>

#include "app/features/lessons/course/format/lesson.h"

namespace loom {

// Compares with the files of the same name beside it. Differences are reported at the line of the translation, the original
// being the English file, or else the first.
std::vector<Error> translationFaults(const Lesson& lesson);

}  // namespace loom
