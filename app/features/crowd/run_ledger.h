// The ledger of a crowd's run.
#pragma once

#include "app/session/engine/digest.h"
#include "core/features/crowd/system/crowd_ledger.h"
#include "core/systems/system_figures.h"

namespace loom {

// Null for any other run. It lives as long as the digest, and refers to the run's plan.
inline const CrowdLedger* crowdLedgerIn(const Digest& digest) {
    return digest.system ? dynamic_cast<const CrowdLedger*>(digest.system->own.get()) : nullptr;
}

}  // namespace loom
