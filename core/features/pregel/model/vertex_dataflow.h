// A vertex job for the systems that run dataflows, as GraphX's Pregel operator or a chain of MapReduce jobs does it.
#pragma once

#include "core/base/result.h"
#include "core/features/dataflow/model/dataflow_spec.h"
#include "core/features/pregel/model/vertex_job.h"

namespace loom {

// Every superstep is a dataset of messages. It reads those of the superstep before through a shuffle, and its partition of the
// graph, which is cached where the system can. The work and the bytes of every partition are those of the real program on hash
// partitions.
Result<DataflowSpec> vertexDataflow(const VertexJob& job);

}  // namespace loom
