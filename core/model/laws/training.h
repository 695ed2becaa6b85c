// Data-parallel training: gradient buckets and staleness. Seconds, bytes.
#pragma once

#include <vector>

#include "core/model/laws/messages.h"

namespace loom::laws {

// The sizes of the buckets that gradients fill: one of `first`, then of `cap`, and the rest. At most a million.
std::vector<double> gradientBuckets(double bytes, double first, double cap);

// Largest eta lambda for which descent on a quadratic with staleness tau is stable: 2 sin(pi/(2(2 tau+1)));
// Levin, May 1976.
double staleDescentLimit(double staleness);

}  // namespace loom::laws
