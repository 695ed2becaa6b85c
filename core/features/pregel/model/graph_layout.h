// Computes coordinates for a graph that has none.
#pragma once

#include <vector>

#include "core/base/progress.h"
#include "core/features/pregel/model/vertex_graph.h"

namespace loom {

// Distances in the plane follow hops: stress by stochastic gradient descent (Zheng, Pawar and Goodman, TVCG 2019). The graph is
// undirected, of at most some thousand vertices: time and memory are quadratic. The same graph gives the same places.
std::vector<VertexPoint> layOutGraph(const VertexGraph& graph, const Progress* progress = nullptr);

}  // namespace loom
