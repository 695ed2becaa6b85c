// A table of carbon intensities or prices of electricity by date and time.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "core/base/result.h"

namespace loom {

// The values, in grams or money for a kWh, by the time from which they hold (s since 1970). Times with an offset are converted to
// UTC. `column` is a part of the values' title, and may be empty if only one column has numbers.
Result<std::map<double, double>> traceOfSheet(std::string_view content, const std::string& column, bool isPrice);

}  // namespace loom
