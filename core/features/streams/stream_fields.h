// A workload that is a graph of stream operators: {"duration": "1h", "operators": [{"name": "clicks", "rate": 1000}, ...]}.
#pragma once

#include "core/workloads/generator.h"
#include "core/workloads/job_description.h"

namespace loom {

void describeStreamJob(Fields& f, JobPointer& job);

Generator streamGenerator();

}  // namespace loom
