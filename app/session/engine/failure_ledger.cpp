#include "app/session/engine/failure_ledger.h"

#include "app/state/view_extensions.h"

namespace loom {

std::shared_ptr<const FailureLedger> failureLedgerOf(const Run& run) {
    const Scenario& scenario = *run.scenario;
    if (!triesMatter(scenario.file) && !scenario.hasStore) return nullptr;
    auto ledger = std::make_shared<FailureLedger>();
    if (triesMatter(scenario.file)) ledger->fates = taskFates(run);
    callEach(viewExtensions(), &ViewExtensions::addLosses, run, *ledger);
    return ledger;
}

}  // namespace loom
