// The tasks and data that a run lost permanently, for its headline.
#pragma once

#include <memory>
#include <vector>

#include "core/features/storage/storage_history.h"
#include "core/results/trace/task_fates.h"

namespace loom {

struct FailureLedger {
    TaskFates fates{};
    std::vector<LostFile> lostFiles{};
    std::uint32_t lostBlocks = 0;
    double lostBytes = 0;
};

// Null where the scenario can neither drop tasks nor corrupt or lose data. Thread-safe.
std::shared_ptr<const FailureLedger> failureLedgerOf(const Run& run);

}  // namespace loom
