// Sites and edge platforms share their links by default, because their thin lines decide the result.
#pragma once

#include <string>
#include <string_view>

#include "core/scenario/scenario.h"

namespace loom {

// Turns the unshared network into max-min if the file's platform shares its links by default and `before` did not. A ScenarioFile
// does not know whether its network was stated, so callers that know it keep a stated one.
void followPlatform(ScenarioFile& file, const PlatformSource& before);
// Sets the platform, and follows it.
void usePlatform(ScenarioFile& file, PlatformSource platform);
// Follows the platform file that a scenario names, once its folder is set. `text` is what the scenario was read from.
void followPlatformFile(ScenarioFile& file, std::string_view text);

// Whether `path` is a saved run, or a scenario file with the key "network".
bool statesNetwork(const std::string& path);

}  // namespace loom
