// Reads and writes the keys "queues", "users" and "usable".
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "core/scenario/object_reader.h"
#include "core/schedule/batch_rules.h"

namespace loom {

void readBatchRules(ObjectReader& scenario, BatchRules& out);
void putBatchRules(Json& scenario, const BatchRules& rules);
// The keys that `after` has and `before` lacks, each with its value as JSON text.
std::vector<std::pair<std::string, std::string>> addedBatchRules(const BatchRules& before, const BatchRules& after);
std::vector<KeyTable> batchKeyTables();

}  // namespace loom
