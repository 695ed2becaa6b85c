// A workload that is a graph with its algorithm: {"algorithm": "bfs", "source": 1, "graph": {"edges": [[1, 2]]}}.
#pragma once

#include "core/workloads/generator.h"
#include "core/workloads/job_description.h"

namespace loom {

// The parameters of the algorithm may stand beside it as keys; they are written in its brackets.
void describeVertexJob(Fields& f, JobPointer& job);

Generator floodGenerator();
std::vector<Generator> vertexGenerators();

}  // namespace loom
