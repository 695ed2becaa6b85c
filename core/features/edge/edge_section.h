// The part of a run's report on requests, offloading and edge devices.
#pragma once

#include "core/results/sections/run_sections.h"

namespace loom {

// measuredEdge() must not be null. Programs get the key "edge".
ReportSection edgeSection(const RunSectionInput& input);

}  // namespace loom
