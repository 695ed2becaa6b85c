// From a lesson's blocks to scenario files. Errors name the line of the lesson that is to blame.
#pragma once

#include "app/features/lessons/course/format/lesson.h"
#include "app/features/lessons/course/play/lesson_run.h"

namespace loom {

// The file that a block names instead of JSON.
std::string pathOfBlock(const Lesson& lesson, const ScenarioBlock& block);
// Parses the block's scenario without resolving it.
Result<ScenarioFile> scenarioOfBlock(const Lesson& lesson, const ScenarioBlock& block);
// An error of reading or resolving that scenario, at the line of the key that it names.
Error scenarioFault(const Lesson& lesson, const ScenarioBlock& block, const Error& error);

Result<RunSetup> applyRecipe(const Lesson& lesson, RunSetup base, const RunRecipe& recipe);
// The line of the setting from which on the scenario fails with this error, or 0 if there is none.
int lineOfRefusal(const ScenarioFile& base, const RunRecipe& recipe, const Error& error);

// Whether the two files differ in nothing but their words and the values at the paths of the request's controls.
bool differOnlyIn(const ScenarioFile& file, const ScenarioFile& model, const DoBlock& request);

}  // namespace loom
