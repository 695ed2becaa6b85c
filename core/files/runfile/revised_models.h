// Which scenarios have other results under today's models than under those of 1.8.0.
#pragma once

#include "core/scenario/scenario.h"

namespace loom {

// Whether its run or its bill may differ between ModelRevision::version18 and the current one, whichever of them it has.
bool usesRevisedModels(const Scenario& scenario);
// Whether it is the scenario of a saved run, and today's models may give it other results.
bool hasFormerModels(const Scenario& scenario);

}  // namespace loom
