// Sites, edge platforms and measured jobs share their links by default, because thin lines decide their result.
#pragma once

#include <string_view>

#include "core/scenario/scenario.h"

namespace loom {

// Sets a network that the user has chosen.
void useNetwork(ScenarioFile& file, Spec network);
// Turns an unshared network that nobody chose into max-min, if the file's platform shares its links by default and `before` did
// not.
void followPlatform(ScenarioFile& file, const PlatformSource& before);
// The same if the times of the workload were measured: such a job moves real files, which compete for the links.
void followMeasurement(ScenarioFile& file);
// Sets the platform, and follows it.
void usePlatform(ScenarioFile& file, PlatformSource platform);

// Completes a scenario that a user wrote as `text`, once its folder is set. parseScenario() cannot tell whether a network was
// chosen, because formatScenario() writes the default one, too.
void settleNetwork(ScenarioFile& file, std::string_view text);
// The same for a scenario that was read from the changed text of `before`.
void keepNetworkChoice(const ScenarioFile& before, ScenarioFile& file);

}  // namespace loom
