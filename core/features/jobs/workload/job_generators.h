// The generators of jobs and requests that arrive over time.
#pragma once

#include "core/workloads/generator.h"

namespace loom {

Generator arrivalsGenerator();
Generator jobsGenerator();
Generator backlogGenerator();
Generator requestsGenerator();

// Warns if `spread` is given and neither `gaps` nor `sizes` takes one.
Messages unusedArrivalSpread(const Params& params);

}  // namespace loom
