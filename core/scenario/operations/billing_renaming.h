// Updates a scenario's inline prices and power values when nodes or groups are renamed.
#pragma once

#include <string>

#include "core/base/function.h"
#include "core/scenario/operations/billing.h"

namespace loom {

// `follow` renames a name, or returns false if it was removed. Rows left without a name are removed. Files are not changed.
void renameInBilling(Billing& billing, const Function<bool(std::string&)>& follow);

}  // namespace loom
