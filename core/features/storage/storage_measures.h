// The metrics of a run's store.
#pragma once

#include "core/extension/rows.h"
#include "core/features/storage/storage_history.h"
#include "core/results/measures/measures.h"

namespace loom {

// Null without a store, and where the run kept too few records. The first call is another pass over the records.
const StorageHistory* measuredStorage(const RunMeasures& measures);
// Includes those of addObjectMetrics().
void addStorageMetrics(Listing<MeasureDef>& metrics);

// --- object_measures.cpp
void addObjectMetrics(Listing<MeasureDef>& metrics);

}  // namespace loom
