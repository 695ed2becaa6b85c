// What a steady load costs in a month of 730 hours, however much of it was simulated.
#pragma once

#include <optional>

#include "core/results/measures/measures.h"

namespace loom {

// None without prices, and for work that is done once.
std::optional<double> monthlyCostOf(const RunMeasures& measures);
RecordDetail detailForMonthlyCost(const Scenario& scenario);

}  // namespace loom
