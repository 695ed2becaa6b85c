// An assignment as one web page, with an editor and the engine.
#pragma once

#include "app/features/lessons/course/pages/page_engine.h"
#include "sim/features/programs/grading/grading.h"

namespace loom {
std::span<const EmbeddedFile> assignmentFiles();  // those of resources/assignments
std::span<const EmbeddedFile> labManualFiles();   // the pages of the manual that students need for them
}  // namespace loom

namespace loom::cli {

inline constexpr double kTestTimeLimit = 300;  // s; of a test in a page, and the default of `grade`

// The names of what students get of a built-in assignment: its scenario, its skeleton in Lua, and then the rest.
std::vector<std::string> handoutsOfAssignment(const std::string& name, const ScenarioFile& file);

// As HTML. The tasks of a built-in assignment with this skeleton; empty for any other. Its commands are those of the
// assignment `name`, if that is a built-in part of the same sequence.
std::string labTasks(const std::string& skeleton, const std::string& name);
std::string labReference();

// `path` is the assignment's file or name. `language` is "en" or "zh". `sharedEngine` is EngineInput::shared.
Result<LivePage> labPage(const GradedAssignment& assignment, const std::string& path, const std::string& language,
                         const std::string& sharedEngine = {});

}  // namespace loom::cli
