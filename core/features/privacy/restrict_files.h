// Applies the privacy rules to a store.
#pragma once

#include "core/features/storage/storage_layout.h"
#include "core/scenario/scenario.h"

namespace loom {

// Keeps each file on the nodes that its rules allow. The rules must have been resolved.
Status restrictStoredFiles(Scenario& scenario, StorageLayout& layout);

}  // namespace loom
