// The three-way merge of two edited versions of a scenario.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// Keys that `ours` has left as they are in `base` follow `theirs`; where both have changed one, `ours` wins. Fails if the changes
// exclude each other. It works on the canonical JSON, so it covers every declared key and no member that is not saved.
Result<ScenarioFile> mergeScenarios(const ScenarioFile& ours, const ScenarioFile& base, const ScenarioFile& theirs);

}  // namespace loom
