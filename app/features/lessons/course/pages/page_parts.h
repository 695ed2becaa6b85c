// What printed, recorded and live pages share.
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "app/features/lessons/course/play/lesson_stops.h"
#include "app/features/lessons/course/play/played_lesson.h"
#include "core/features/formats/export/player/player_data.h"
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

// HTML with the replicas and the queue, where the stop shows them, on the scale that `all` share.
std::string chartsBelowPlayer(const LessonStop& stop, const Run& run, std::span<const LessonRunPtr> all, Language language);
// The data of a run's player, within limits that leave room for many runs in a page.
std::string framedPlayerJson(const Run& run, Language language, const Progress& progress);
// Pairs of a name in the player's rows and the story's.
PlayerList storyNamePairs(const picture::Aliases& aliases, const Scenario& scenario);

}  // namespace loom
