// The part of a run's report about its privacy rules.
#pragma once

#include "core/results/sections/run_sections.h"

namespace loom {

// What each rule covers, the checker's verdict, and the cost in time and money. The scenario must have a residency.
ReportSection privacySection(const RunSectionInput& input);

}  // namespace loom
