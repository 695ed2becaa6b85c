// The synthetic mode: supersteps as counts, for graphs that are too large to hold. No vertex gets a value.
#pragma once

#include "core/base/result.h"
#include "core/features/pregel/model/graph_generators.h"
#include "core/features/pregel/model/vertex_job.h"
#include "core/features/pregel/model/vertex_profile.h"

namespace loom {

// Computes a job's sizes and frontiers by formulas: PageRank and label propagation on any graph; a search from vertex 0 on a
// tree, exactly, and on a random graph, in the mean. Refuses the rest.
Status countFrontiers(const GraphRecipe& recipe, VertexJob& job);

// Fills a profile whose scheme is set. A tree is dealt out by id mod partitions; other graphs evenly, with random targets.
void spreadFrontiers(const VertexJob& job, VertexProfile& profile);

}  // namespace loom
