// `lesson new`: a short lesson with one block of each kind, and remarks on how to change it.
#pragma once

#include <string>

#include "core/base/message.h"

namespace loom {

// Returns a starter lesson with its numbers filled in. `title` is one line.
std::string newLesson(const std::string& title, Language language);

}  // namespace loom
