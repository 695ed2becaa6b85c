// The metrics of requests and edge devices.
#pragma once

#include "core/extension/rows.h"
#include "core/features/edge/edge_summary.h"
#include "core/results/measures/measures.h"

namespace loom {

// Null unless isEdgeScenario(), and where the run kept no records.
const EdgeSummary* measuredEdge(const RunMeasures& measures);
void addEdgeMetrics(Listing<MeasureDef>& metrics);

}  // namespace loom
