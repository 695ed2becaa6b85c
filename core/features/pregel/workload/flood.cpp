// A message floods a graph, one hop per round, with a barrier after each round.
#include <algorithm>
#include <cmath>
#include <memory>
#include <utility>
#include <vector>

#include "core/features/pregel/model/graph_generators.h"
#include "core/features/pregel/model/vertex_programs.h"
#include "core/features/pregel/workload/vertex_fields.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

// Hops from vertex 0 to the farthest vertex that it reaches.
Result<double> eccentricity(VertexGraph graph) {
    VertexJob search;
    search.graph = std::make_shared<const VertexGraph>(std::move(graph));
    const Result<std::vector<double>> hops = runVertexProgram(search);
    if (!hops) return hops.error();
    double farthest = 0;
    for (const double each : *hops) farthest = std::isinf(each) ? farthest : std::max(farthest, each);
    return farthest;
}

Result<TaskGraph> buildFlood(const Params& params, std::uint64_t seed) {
    const GraphRecipe recipe{.family = params.text("graph") == "ring" ? GraphFamily::ring : GraphFamily::random,
                             .vertices = static_cast<std::uint64_t>(params.integer("vertices")),
                             .degree = params.number("degree"),
                             .shortcuts = static_cast<std::uint64_t>(params.integer("shortcuts"))};
    if (const Status fits = withinLimits(0, recipe.edges()); !fits) return fits.error();
    const Result<double> rounds = eccentricity(drawVertexGraph(recipe, seed));
    if (!rounds) return rounds.error();
    return forkJoinStages(params, params.integer("workers"), static_cast<std::int64_t>(std::max(1.0, *rounds)));
}

}  // namespace

Generator floodGenerator() {
    return {
        {"flood",
         "Rounds with a barrier, as many as a message needs to flood a graph",
         "",
         {integerParam("vertices", "1000", 2, 1e6, "vertices of the graph"),
          choiceParam("graph", {"ring", "random"}, "how the vertices are joined"),
          integerParam("shortcuts", "0", 0, 1e6, "further edges between random vertices"),
          integerParam("degree", "10", 1, 1000, "mean number of neighbours in a random graph"),
          integerParam("workers", "8", 1, kMostTasks, "tasks of a round"), workParam("work", "1 Mflop", "work of a task, flop"),
          workParam("join-work", "1 kflop", "work of a fork or join, flop"),
          bytesParam("bytes", "16 B", "bytes on each dependency")}},
        buildFlood};
}

}  // namespace loom
