// Puts the engine that app/features/browser builds into a page. The causes of errors are clauses that can follow "because".
#pragma once

#include <string>
#include <vector>

#include "app/features/lessons/course/play/played_lesson.h"

namespace loom {

// A file from the engine's folder, which must have been built from this program's commit.
Result<std::string> engineFile(const std::string& name);

struct EngineInput {
    std::string path, text;  // of the lesson or the assignment
    std::vector<ScenarioPtr> scenarios = {};
    std::vector<std::string> files = {};  // the paths of further ones, beside those that the scenarios read
};
struct EmbeddedEngine {
    std::string html;  // the element that resources/player/engine.js reads
    Message note;      // names the files that students get with it; may be empty
};
// `pageBytes` is the size of the rest of the page.
Result<EmbeddedEngine> embedEngine(EngineInput input, std::size_t pageBytes);
// `runs` are all that the page can make, with its solutions and tries.
Result<EmbeddedEngine> engineOfLesson(const Lesson& lesson, const std::vector<LessonRunPtr>& runs, std::size_t pageBytes);

}  // namespace loom
