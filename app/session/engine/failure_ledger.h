// The tasks and data that a run lost permanently, for its headline.
#pragma once

#include <memory>
#include <optional>

#include "core/results/trace/task_fates.h"

namespace loom {

struct FailureLedger {
    TaskFates fates{};
    std::optional<Time> dataLostAt{};  // when stored data was first lost
    bool dataMadeAgain = false;        // tasks wrote all of it again
    std::uint32_t lostBlocks = 0;
    double lostBytes = 0;
};

// Null where the scenario can neither drop tasks nor corrupt or lose data. Thread-safe.
std::shared_ptr<const FailureLedger> failureLedgerOf(const Run& run);

}  // namespace loom
