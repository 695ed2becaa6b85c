// Generators of task graphs whose shape is known beforehand.
#pragma once

#include <vector>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/base/wall_time.h"
#include "core/graph/task_graph.h"

namespace loom {

// chain, fork-join, layered, cholesky, montage, map-reduce, image-recognition.
const std::vector<RegistryEntry>& workloadRegistry();
// Random generators draw from (seed, Purpose::workload, task). At most 4 M tasks and 32 M edges.
// `begins` is what the clock shows at the graph's time 0.
Result<TaskGraph> buildWorkload(const Spec& spec, std::uint64_t seed, WallTime begins = {});
// Whether its tasks are jobs that take their cores on several nodes where one has too few.
bool drawsBatchJobs(const Spec& spec);

}  // namespace loom
