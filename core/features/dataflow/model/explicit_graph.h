// A dataflow as a task graph with all its data objects: for Dask, Ray and plain schedulers.
#pragma once

#include "core/base/result.h"
#include "core/features/dataflow/model/dataflow.h"
#include "core/model/graph/task_graph.h"
#include "core/workloads/system_job.h"

namespace loom {

inline constexpr double kMaxExplicitEdges = 4e6;

// One task for each task of a stage, so narrow chains are fused; kinds are the stages. A shuffle is one object for each pair of
// map and reduce. A split is an input of the workflow, a cached partition an object of the first task that makes it, and what is
// stored or collected an object too. Submit times are release times; pauses between actions and pools are left out. Refuses more
// than kMaxExplicitEdges dependencies before any is made.
Result<TaskGraph> explicitGraph(const Dataflow& flow);

// The job's tasks are the explicit graph of the dataflow.
SystemJob jobOfDataflow(JobForm<Dataflow> dataflow);

}  // namespace loom
