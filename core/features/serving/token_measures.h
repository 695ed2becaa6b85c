// What a million tokens cost in money and energy.
#pragma once

#include "core/extension/rows.h"
#include "core/results/measures/measures.h"

namespace loom {

void addTokenMetrics(Listing<MeasureDef>& metrics);

}  // namespace loom
