// A crowd that is somewhat other than its scenario says, however its people were drawn or listed.
#pragma once

#include "core/scenario/scenario.h"
#include "core/scenario/variation.h"

namespace loom {

// Paths that only the run cache understands. No scenario has them.
inline constexpr const char* kAssumedAccuracy = "people.accuracy";  // added to every honest worker's accuracy
inline constexpr const char* kAssumedSpammers = "people.spammers";  // one worker in this many is a spammer; 0 means none
inline constexpr const char* kAssumedTime = "people.time";          // factor of the time that an answer takes

[[nodiscard]] bool isAssumedOfPeople(const Setting& setting);
// The scenario itself if it has no crowd.
[[nodiscard]] ScenarioPtr withAssumedPeople(const ScenarioPtr& scenario, const Setting& assumed);

}  // namespace loom
