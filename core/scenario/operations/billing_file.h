// Declares and resolves the keys "prices" and "power".
#pragma once

#include "core/scenario/operations/billing_tariff.h"

namespace loom {

class Fields;

void describeBilling(Fields& f, Billing& billing);
// The key "prices" of a file that need not resolve. `asRead` has the list as JSON.
struct LoadedPrices {
    std::optional<PriceList> list;
    SheetSource asRead;
    Messages warnings;
};
Result<LoadedPrices> loadPrices(const ScenarioFile& file, bool withEgress = false);
// The CSV files of a sheet of prices or of power. A sheet that cannot be read has none.
std::vector<std::string> traceFilesOf(const SheetSource& source, const std::string& folder);
// The platform must have been built.
Status resolveBilling(Scenario& scenario);

}  // namespace loom
