// Reads, writes and resolves the keys "prices" and "power".
#pragma once

#include <vector>

#include "core/scenario/object_reader.h"
#include "core/scenario/scenario.h"

namespace loom {

void readBilling(ObjectReader& scenario, Billing& out);
void putBilling(Json& scenario, const Billing& billing);
std::vector<KeyTable> billingKeyTables();
// The platform is built.
Status resolveBilling(Scenario& scenario);

}  // namespace loom
