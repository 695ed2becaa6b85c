// News spreads through a graph, one hop a round, with a barrier after each round.
#include <algorithm>
#include <vector>

#include "core/base/rng.h"
#include "core/workloads/generator.h"

namespace loom {
namespace {

using Neighbours = std::vector<std::vector<std::uint32_t>>;  // by vertex

// Every random edge has a stream of its own, so one more leaves the others in place.
Neighbours drawGraph(std::uint64_t vertices, bool ring, std::uint64_t randomEdges, std::uint64_t seed) {
    Neighbours graph(vertices);
    const auto join = [&](std::uint64_t from, std::uint64_t distance) {
        const std::uint64_t to = (from + distance) % vertices;
        graph[from].push_back(static_cast<std::uint32_t>(to));
        graph[to].push_back(static_cast<std::uint32_t>(from));
    };
    for (std::uint64_t v = 0; ring && v < vertices; ++v) join(v, 1);
    for (std::uint64_t e = 0; e < randomEdges; ++e) {
        RandomStream stream(seed, Purpose::workload, e);
        const std::uint64_t from = stream.below(vertices);
        join(from, 1 + stream.below(vertices - 1));
    }
    return graph;
}

// Hops from vertex 0 to the farthest vertex that it reaches.
std::int64_t eccentricity(const Neighbours& graph) {
    std::vector<std::int64_t> hops(graph.size(), -1);
    std::vector<std::uint32_t> reached{0};
    hops.at(0) = 0;
    for (std::size_t next = 0; next < reached.size(); ++next)
        for (const std::uint32_t neighbour : graph[reached[next]]) {
            if (hops[neighbour] >= 0) continue;
            hops[neighbour] = hops[reached[next]] + 1;
            reached.push_back(neighbour);
        }
    return hops[reached.back()];
}

Result<TaskGraph> buildFlood(const Params& params, std::uint64_t seed) {
    const bool ring = params.text("graph") == "ring";
    const std::int64_t vertices = params.integer("vertices");
    const std::int64_t drawn = params.integer("shortcuts") + (ring ? 0 : vertices * params.integer("degree") / 2);
    if (const Status fits = withinLimits(0, static_cast<double>(drawn)); !fits) return fits.error();
    const std::int64_t rounds =
        eccentricity(drawGraph(static_cast<std::uint64_t>(vertices), ring, static_cast<std::uint64_t>(drawn), seed));
    return forkJoinStages(params, params.integer("workers"), std::max<std::int64_t>(1, rounds));
}

}  // namespace

Generator floodGenerator() {
    return {
        {"flood",
         "Rounds with a barrier, as many as news needs to cross a graph",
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
