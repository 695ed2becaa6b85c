// The pictures that a stop shows of one run, as stills with the story's names in the lesson's language.
#pragma once

#include <string>

#include "app/features/lessons/course/play/lesson_stops.h"
#include "core/files/export/report_view.h"

namespace loom {

// HTML, which is empty if the stop names no picture that suits the run. `shown` names the run, or the one that it starts from.
// A hidden run is drawn only if the view opens it, and only from its records up to the view's moment.
std::string stillsOf(const Lesson& lesson, const LessonStop& stop, const StopRun& shown, const RunPtr& run);
// Whether the stills include the message diagram. The rows of many processes would be too low to read.
bool hasMessageStill(const LessonStop& stop, const Run& run);
// The story's names in the run `name`, for the drawings of reports and for the player.
ShownNames shownNamesOf(const Lesson& lesson, const std::string& name, const Scenario& scenario);

}  // namespace loom
