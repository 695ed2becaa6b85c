// Updates a scenario's inline prices and power values when nodes or groups are renamed.
#pragma once

#include "core/scenario/operations/billing.h"

namespace loom {

struct NameChange;

// Files are not changed.
void renameInBilling(Billing& billing, const NameChange& change);

}  // namespace loom
