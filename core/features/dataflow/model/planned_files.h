// Which objects of a job's explicit task graph are files, for the systems that run such graphs.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"
#include "core/workloads/system_job.h"

namespace loom {

// A split or a stored result of a dataflow: it lies in the file system, where the code of a task reads or writes it.
struct PlannedFile {
    std::uint32_t replicas = 3;
    std::vector<NodeId> places = {};
};

using PlannedFiles = std::map<DataId, PlannedFile>;

// `graph` is the job's tasks. Empty unless it is a dataflow.
PlannedFiles plannedFiles(const SystemJob& job, const TaskGraph& graph, const Platform& platform);

}  // namespace loom
