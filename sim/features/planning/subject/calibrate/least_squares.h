// Nonlinear least squares by the Gauss-Newton method, for residuals that come from a simulation and are slightly rough.
#pragma once

#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"

namespace loom {

using Residuals = Function<Result<std::vector<double>>(const std::vector<double>& point)>;

// Returns the best point that it finds from `point`, or the first error of `residuals`. The coordinates should be logarithms of
// factors, because slopes are taken over 0.03 and no step is longer than 1.
Result<std::vector<double>> minimiseSquares(const Residuals& residuals, std::vector<double> point);

}  // namespace loom
