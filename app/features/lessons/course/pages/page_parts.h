// What the printed and the exported lesson share.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "app/features/lessons/course/play/lesson_stops.h"
#include "app/features/lessons/course/play/played_lesson.h"
#include "core/features/formats/export/report.h"

namespace loom {

// Takes the language from the file name or, failing that, from the title.
Language pageLanguage(const Lesson& lesson);

bool beginsWithHeading(std::string_view markdown);
std::string_view withoutHeading(std::string_view markdown);
bool stopShows(const LessonStop& stop, std::string_view key);
// The latest end, in seconds; runs that are not made count as zero.
double latestEnd(std::span<const LessonRunPtr> runs);
// The largest number of waiting tasks in any of the runs.
double longestQueue(std::span<const LessonRunPtr> runs);
// What `play:` changes and selects, in the words of the request's controls; empty where it does neither.
std::string solutionHtml(const PlayedLesson& played, const DoBlock& request);
// Returns the recipe's run. It has no trace if it is a real run that has not been made yet.
Result<LessonRunPtr> recordedRun(const PlayedLesson& played, const RunRecipe& recipe, const Progress& progress);

}  // namespace loom
