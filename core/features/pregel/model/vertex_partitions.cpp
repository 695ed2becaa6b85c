#include "core/features/pregel/model/vertex_partitions.h"

#include <functional>
#include <numeric>
#include <queue>
#include <set>
#include <utility>

#include "core/base/hash.h"
#include "core/base/stable_sort.h"

namespace loom {

namespace {

using VertexHomes = std::vector<std::uint16_t>;

std::uint64_t vertexIdHash(const VertexGraph& graph, std::uint32_t vertex) {
    if (graph.names.empty()) return static_cast<std::uint64_t>(graph.numbers[vertex]);
    Hasher hasher;
    hasher.add(graph.names[vertex]);
    return hasher.value();
}

// Each vertex's load when all are active: the vertex itself plus the messages that it sends and receives.
std::vector<std::uint32_t> loadsOfVertices(const Adjacency& routes) {
    std::vector<std::uint32_t> vertexLoads(routes.start.size() - 1);
    for (std::uint32_t vertex = 0; vertex < vertexLoads.size(); ++vertex) vertexLoads[vertex] = 1 + routes.degree(vertex);
    for (const std::uint32_t target : routes.targets) ++vertexLoads[target];
    return vertexLoads;
}

VertexHomes balancedHomes(const Adjacency& routes, std::uint32_t partitions) {
    const std::vector<std::uint32_t> vertexLoads = loadsOfVertices(routes);
    std::vector<std::uint32_t> order(vertexLoads.size());
    std::iota(order.begin(), order.end(), 0U);
    stableSort(order, [&](std::uint32_t a, std::uint32_t b) { return vertexLoads[a] > vertexLoads[b]; });
    using Loaded = std::pair<std::uint64_t, std::uint32_t>;
    std::priority_queue<Loaded, std::vector<Loaded>, std::greater<>> lightest;
    for (std::uint32_t partition = 0; partition < partitions; ++partition) lightest.emplace(0, partition);
    VertexHomes homes(vertexLoads.size());
    for (const std::uint32_t vertex : order) {
        const Loaded taken = lightest.top();
        lightest.pop();
        lightest.emplace(taken.first + vertexLoads[vertex], taken.second);
        homes[vertex] = static_cast<std::uint16_t>(taken.second);
    }
    return homes;
}

// Places vertices in order of id. A partition's score is the vertex's neighbours in it, times its share of free capacity.
VertexHomes greedyHomes(const Adjacency& routes, const Adjacency& neighbours, std::uint32_t partitions) {
    const std::vector<std::uint32_t> vertexLoads = loadsOfVertices(routes);
    const double room = std::accumulate(vertexLoads.begin(), vertexLoads.end(), 0.0) / partitions;
    std::vector<double> loads(partitions);
    std::set<std::pair<double, std::uint32_t>> byLoad;
    for (std::uint32_t partition = 0; partition < partitions; ++partition) byLoad.emplace(0, partition);
    std::vector<std::uint32_t> near(partitions);
    VertexHomes homes(vertexLoads.size());
    for (std::uint32_t vertex = 0; vertex < homes.size(); ++vertex) {
        for (const std::uint32_t other : neighbours.of(vertex)) near[homes[other]] += other < vertex ? 1 : 0;
        std::uint32_t best = byLoad.begin()->second;
        double bestScore = 0;
        for (const std::uint32_t other : neighbours.of(vertex)) {
            const double score = std::exchange(near[homes[other]], 0) * (1 - loads[homes[other]] / room);
            if (score <= bestScore) continue;
            best = homes[other];
            bestScore = score;
        }
        auto entry = byLoad.extract({loads[best], best});
        entry.value().first = loads[best] += vertexLoads[vertex];
        byLoad.insert(std::move(entry));
        homes[vertex] = static_cast<std::uint16_t>(best);
    }
    return homes;
}

}  // namespace

std::vector<std::uint16_t> partitionVertices(const VertexJob& job, PartitionRule rule, std::uint32_t partitions) {
    const VertexGraph& graph = *job.graph;
    if (rule == PartitionRule::balanced) return balancedHomes(job.routes(), partitions);
    if (rule == PartitionRule::greedy && graph.directed && !job.bothWays)
        return greedyHomes(graph.out, bothWaysOf(graph), partitions);
    if (rule == PartitionRule::greedy) return greedyHomes(job.routes(), job.routes(), partitions);
    VertexHomes homes(graph.size());
    for (std::uint32_t vertex = 0; vertex < homes.size(); ++vertex)
        homes[vertex] =
            static_cast<std::uint16_t>(rule == PartitionRule::hash ? vertexIdHash(graph, vertex) % partitions
                                                                   : std::uint64_t{vertex} * partitions / homes.size());
    return homes;
}

}  // namespace loom
