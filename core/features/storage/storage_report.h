// The storage section of a run's report.
#pragma once

#include <optional>

#include "core/base/spec.h"
#include "core/features/storage/storage_history.h"
#include "core/io/report/report.h"

namespace loom {

// Programs get the key "storage", with lost files, recoveries and the series of blocks that lack replicas. `use` is the store as
// the scenario names it.
ReportSection storageSection(const std::optional<Spec>& use, const StorageLayout& layout, const StorageHistory& history);

}  // namespace loom
