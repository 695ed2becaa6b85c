// Reads a list of prices or a sheet of power figures. `path` is the object's JSON path, empty in a file of its own.
#pragma once

#include <string>

#include "core/scenario/billing_tariff.h"
#include "core/scenario/json_document.h"

namespace loom {

// A file of its own must have a date.
Result<PriceList> readPriceList(const Json& value, const std::string& path);
Result<PowerSheet> readPowerSheet(const Json& value, const std::string& path);

}  // namespace loom
