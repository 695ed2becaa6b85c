// Rules of a batch system as settings of a scenario.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/schedule/batch/batch_rules.h"

namespace loom {

// The keys that `after` has and `before` lacks, each with its value as JSON text.
std::vector<std::pair<std::string, std::string>> addedBatchRules(const BatchRules& before, const BatchRules& after);

}  // namespace loom
