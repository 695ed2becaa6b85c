// A dataflow as the workload of a scenario.
#pragma once

#include "core/features/dataflow/model/dataflow_spec.h"
#include "core/workloads/generator.h"
#include "core/workloads/job_description.h"

namespace loom {

void describeDataflowJob(Fields& f, JobPointer& job);
// The spec must be one that makeDataflow() accepts.
JobPointer describeDataflow(DataflowSpec spec);

Generator mapReduceGenerator();
std::vector<Generator> dataflowGenerators();

}  // namespace loom
