// A crowd that is somewhat other than its scenario says, however its people were drawn or listed.
#pragma once

#include <string_view>

#include "sim/extension/plan_hooks.h"

namespace loom {

// Paths that only the run cache understands. No scenario has them.
inline constexpr const char* kAssumedAccuracy = "people.accuracy";  // added to every honest worker's accuracy
inline constexpr const char* kAssumedSpammers = "people.spammers";  // one worker in this many is a spammer; 0 means none
inline constexpr const char* kAssumedTime = "people.time";          // factor of the time that an answer takes

// Null for any other path. The change leaves a scenario without a crowd as it is.
[[nodiscard]] ScenarioChange changeOfPeople(std::string_view path);

}  // namespace loom
