// Whether the keys about failures and recovery, and those of features, would be read again as they are written.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// Returns the reader's error. It skips workload and platform, and resolves no names.
Status checkFailureKeysReadable(const ScenarioFile& file);

}  // namespace loom
