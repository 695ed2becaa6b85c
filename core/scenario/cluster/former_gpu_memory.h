// Up to 1.7.0, GPUs had the decimal gigabytes of their data sheets, and a training job's memory was estimated differently. A
// saved run is read by its system's plan, and the plan's split depends on memory, so such a run opens with the former values.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// The key in `meta` under which a saved run of training has its ModelRevision up to version18, unless that is the first.
inline constexpr const char* kGpuMemoryKey = "gpuMemoryModel";

bool dependsOnGpuMemory(const ScenarioFile& file);
// A GPU cluster with the memory of the data sheets; any other platform as it is.
Result<Platform> withFormerGpuMemory(const ScenarioFile& file, Platform platform);

}  // namespace loom
