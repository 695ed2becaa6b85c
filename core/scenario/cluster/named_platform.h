// The platform that was made for a job follows it when settings change the job (core/scenario/own_system.h). One that the user
// names stays, even if it is the same.
#pragma once

#include <string>

#include "core/scenario/scenario.h"

namespace loom {

// The text of a file that may hold a JSON object. Empty for other files, and for a pipe, which can be read only once.
std::string peekJsonFile(const std::string& path);

// Keeps a platform that the user has named from being mistaken for a fitted one, by spelling out one default parameter. The
// cluster does not change.
void pinNamedPlatform(ScenarioFile& file);

}  // namespace loom
