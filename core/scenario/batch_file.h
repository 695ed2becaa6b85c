// Reads and writes the keys "queues" and "users".
#pragma once

#include <vector>

#include "core/scenario/object_reader.h"
#include "core/schedule/batch_rules.h"

namespace loom {

void readBatchRules(ObjectReader& scenario, BatchRules& out);
void putBatchRules(Json& scenario, const BatchRules& rules);
std::vector<KeyTable> batchKeyTables();

}  // namespace loom
