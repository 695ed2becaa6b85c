#include "app/session/engine/failure_ledger.h"
#include "core/features/storage/storage_layout.h"

namespace loom {

std::shared_ptr<const FailureLedger> failureLedgerOf(const Run& run) {
    const Scenario& scenario = *run.scenario;
    if (!triesMatter(scenario.file) && !scenario.part<StorageLayout>()) return nullptr;
    auto ledger = std::make_shared<FailureLedger>();
    if (triesMatter(scenario.file)) ledger->fates = taskFates(run);
    if (!scenario.part<StorageLayout>()) return ledger;
    StorageHistory history = storageHistoryOf(*scenario.part<StorageLayout>(), *run.trace);
    ledger->lostFiles = std::move(history.lostFiles);
    ledger->lostBlocks = history.lostBlocks;
    ledger->lostBytes = history.lostBytes;
    return ledger;
}

}  // namespace loom
