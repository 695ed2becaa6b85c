// The changes that an analysis tries.
#pragma once

#include "sim/features/analysis/variants.h"

namespace loom {

// Sets the `changes` of an analysis that has its limit and its curve.
Status findChanges(RunAnalysis& analysis, const AnalysisVariants& variants);
// What the times of other sizes and of the changes rest on.
Messages assumptionsOfAnalysis(const RunAnalysis& analysis);

}  // namespace loom
