// A job that reads a log may have a key such as "loggedWorkers" beside "workers". It says what the logged system had, and
// defaults to the other key. A setting says what to try, so it must not change how the log is read.
#pragma once

#include <optional>

#include "core/scenario/variation.h"

namespace loom {

// The setting that must precede `change` to keep the former value, which is 0 if the file stated none. Returns nothing if the key
// has no such partner, if the partner is stated, or if the value stays the same.
std::optional<Setting> loggedValueToKeep(const ScenarioFile& file, const Setting& change);

}  // namespace loom
