// The two ways to write a service: {"rate": 50, "tiers": [...]}, and service[rate=50,time=200ms] for the usual shapes.
#pragma once

#include "core/workloads/generator.h"

namespace loom {

void describeServiceJob(Fields& f, JobPointer& job);

Generator serviceGenerator();

}  // namespace loom
