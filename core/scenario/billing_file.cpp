#include "core/scenario/billing_file.h"

namespace loom {

void readBilling(ObjectReader&, Billing&) {}
void putBilling(Json&, const Billing&) {}
std::vector<KeyTable> billingKeyTables() { return {}; }
Status resolveBilling(Scenario&) { return Done{}; }

}  // namespace loom
