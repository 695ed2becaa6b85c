// What an autoscaler did in a run and why, and what became of spot nodes.
#pragma once

#include "core/results/sections/run_sections.h"

namespace loom {

// Programs get the keys "spot" and "autoscaler", where the scenario has them.
ReportSection scalingSection(const RunSectionInput& input);

}  // namespace loom
