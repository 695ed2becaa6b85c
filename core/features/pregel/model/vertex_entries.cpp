// The rows of vertex jobs in the workload registry.
#include <utility>

#include "core/base/param_defs.h"
#include "core/features/pregel/model/vertex_job.h"
#include "core/features/pregel/model/vertex_partitions.h"

namespace loom {

namespace {

using VertexParams = std::vector<ParamDef>;

VertexParams vertexGraphParams(const ParamDef& synthetic) {
    return {textParam("graph", "power-law", "power-law, road, ring, random, tree, grid, or a file of edges"),
            integerParam("vertices", "1000", 2, 1e12, "vertices of the graph"),
            numberParam("degree", "10", 0.01, 1e4,
                        "mean number of neighbours in a power-law or random graph; of out-edges if directed"),
            numberParam("exponent", "2.5", 2.05, 10, "exponent of the power law of degrees; the lower, the larger the hubs"),
            integerParam("shortcuts", "0", 0, 1e8, "further edges between random vertices"),
            integerParam("children", "2", 2, 100, "children of a vertex in a tree"),
            choiceParam("directed", {"auto", "true", "false"}, "auto: as the file says, else files and trees are directed"),
            choiceParam("format", {"auto", "edges", "adjacency", "metis"}, "format of the file; auto: by its content and name"),
            synthetic};
}

VertexParams vertexCostParams() {
    return {integerParam("partitions", "", 1, kMaxPartitions,
                         "partitions of the graph; unset: as pregel has it, and at least 8 under other systems"),
            quantityParam("vertex-work", "100 flop", Dimension::work, 0, 1e15, "work of an active vertex in a superstep, flop"),
            quantityParam("message-work", "50 flop", Dimension::work, 0, 1e15, "work of reading a message, flop"),
            quantityParam("edge-work", "0 flop", Dimension::work, 0, 1e15, "work of making a message, before combining, flop"),
            quantityParam("message-bytes", "16 B", Dimension::bytes, 0, 1e12, "size of a message"),
            quantityParam("vertex-bytes", "16 B", Dimension::bytes, 0, 1e12, "size of a vertex in the input and in checkpoints"),
            quantityParam("edge-bytes", "12 B", Dimension::bytes, 0, 1e12, "size of an edge in the input and in checkpoints")};
}

RegistryEntry vertexEntry(const char* name, const char* description, const char* reference, VertexParams params,
                          const VertexParams& own) {
    params.insert(params.begin() + 1, own.begin(), own.end());
    for (ParamDef& cost : vertexCostParams()) params.push_back(std::move(cost));
    return {name, description, reference, std::move(params)};
}

}  // namespace

const std::vector<RegistryEntry>& vertexJobEntries() {
    static const std::vector<RegistryEntry> entries = [] {
        const char* ldbc = "Iosup et al., LDBC Graphalytics, VLDB 2016";
        const char* pregel = "Malewicz et al., SIGMOD 2010";
        ParamDef synthetic =
            booleanParam("synthetic", false, "count the supersteps by a formula and compute no values, as for very large graphs");
        const VertexParams graph = vertexGraphParams(synthetic);
        const VertexParams withoutFormula =
            vertexGraphParams(std::move(synthetic).mayHaveNoEffect("this algorithm has no formula, so true is refused"));
        const ParamDef source =
            textParam("source", "", "id of the vertex to start from; unset: as the data set says, else the lowest");
        return std::vector<RegistryEntry>{
            vertexEntry("bfs", "Breadth-first search: hops from one vertex of a graph", ldbc, graph, {source}),
            vertexEntry("sssp", "Shortest paths from one vertex of a graph", ldbc, graph,
                        {source, integerParam("max-weight", "1", 1, 1e9,
                                              "weights of a generated graph are from 1 to this; a road has lengths")}),
            vertexEntry("pagerank", "PageRank of the vertices of a graph", ldbc, graph,
                        {integerParam("iterations", "", 1, kMaxSupersteps - 1,
                                      "number of iterations; unset: as the data set says, else 30, or 1000 with a tolerance"),
                         numberParam("damping", "", 0, 1, "damping factor; unset: as the data set says, else 0.85"),
                         numberParam("tolerance", "0", 0, 2, "stop when the total change of all ranks is below this")}),
            vertexEntry("wcc", "Weakly connected components of a graph", ldbc, withoutFormula, {}),
            vertexEntry("cdlp", "Communities of a graph by label propagation", ldbc, graph,
                        {integerParam("iterations", "", 1, kMaxSupersteps - 1,
                                      "number of iterations; unset: as the data set says, else 10")}),
            vertexEntry("max-value", "The greatest value spreads through a graph", pregel, withoutFormula, {}),
            vertexEntry("frontiers", "Supersteps given as counts, such as those of a recorded run", pregel,
                        {textParam("active", "1000000:20:400:8000:160000:900000",
                                   "active vertices of each superstep, separated by colons")},
                        {textParam("messages", "20:400:8000:160000:3000000:0", "messages of each superstep, separated by colons"),
                         integerParam("vertices", "", 1, 1e15, "number of vertices; unset: the largest active count"),
                         integerParam("edges", "", 0, 1e15, "number of edges; unset: the largest message count")})};
    }();
    return entries;
}

}  // namespace loom
