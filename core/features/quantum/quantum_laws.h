// The formulas of a variational loop. They leave out calibration and failures.
#pragma once

#include "core/features/quantum/quantum_plan.h"

namespace loom {

// The first is the makespan.
std::vector<ExpectedFigure> quantumFormulas(const QuantumPlan& plan, const Platform& platform);

}  // namespace loom
