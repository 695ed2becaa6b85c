// A graph with the program that its vertices run: `pagerank[graph=web-Google.txt]`, `bfs[graph=ring,vertices=1000]`.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/function.h"
#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/features/pregel/model/vertex_graph.h"
#include "core/workloads/job_form_kind.h"

namespace loom {

// In the order of vertexJobEntries(). `frontiers` has no graph: its supersteps are given as counts.
enum class VertexAlgorithm : std::uint8_t { bfs, sssp, pagerank, wcc, cdlp, maxValue, frontiers };

inline constexpr std::uint32_t kMaxSupersteps = 1'000'000;

// A graph written in a scenario.
struct InlineGraph {
    struct Edge {
        std::string from, to;
        std::optional<double> weight = {};
        friend bool operator==(const Edge&, const Edge&) = default;
    };
    bool directed = true;
    std::vector<std::string> vertices = {};  // if empty, the vertices are taken from the edges
    std::vector<double> values = {};         // empty, or one for each of `vertices`
    std::vector<Edge> edges = {};
    friend bool operator==(const InlineGraph&, const InlineGraph&) = default;
};

// The size of one superstep in the synthetic mode.
struct FrontierSize {
    double active = 0, messages = 0;
};

// Immutable once made.
struct VertexJob {
    static constexpr JobFormKind kForm{Text("a graph and its algorithm"), Text("'pagerank'")};

    VertexAlgorithm algorithm = VertexAlgorithm::bfs;
    std::uint32_t source = 0;      // bfs, sssp: a vertex's number
    std::uint32_t iterations = 0;  // pagerank, cdlp
    std::uint32_t partitions = 0;  // 0 means the system's default
    double damping = 0.85;
    double tolerance = 0;                                  // pagerank stops once the ranks' total change is below this
    double vertexWork = 0, messageWork = 0, edgeWork = 0;  // flop per active vertex, per message read and per message made
    double messageBytes = 0, vertexBytes = 0, edgeBytes = 0;
    double vertices = 0, edges = 0;  // an undirected edge counts once
    double arcs = 0;                 // entries of routes()

    std::shared_ptr<const VertexGraph> graph;  // null in the synthetic mode
    std::optional<Adjacency> bothWays;         // set where the program ignores the direction of a directed graph
    std::vector<FrontierSize> frontiers;       // used only in the synthetic mode
    std::uint32_t treeChildren = 0;  // set in the synthetic mode for a search from the root of a tree, whose messages are known
    Messages warnings;

    // The edges along which messages travel. The job must have a graph.
    [[nodiscard]] const Adjacency& routes() const { return bothWays ? *bothWays : graph->out; }
    [[nodiscard]] double graphBytes() const { return vertices * vertexBytes + arcs * edgeBytes; }
    // Label propagation needs every message.
    [[nodiscard]] bool hasCombiner() const { return algorithm != VertexAlgorithm::cdlp; }
};

// Reads and decompresses a file by its name in the scenario. It is also called for optional sibling files, such as NAME.v beside
// NAME.e, where an error is harmless. A saved run needs to keep only what this returns.
using GraphFileReader = Function<Result<std::string>(const std::string& name)>;

struct VertexSources {
    std::uint64_t seed = 1;
    GraphFileReader read = {};
};

// The rows of the workload registry.
const std::vector<RegistryEntry>& vertexJobEntries();

// Reads or draws the graph; computes nothing yet. `params` are checked against the row called `algorithm`. `graph` is null, or
// stands in place of the parameter `graph`.
Result<std::shared_ptr<const VertexJob>> makeVertexJob(const std::string& algorithm, const Params& params,
                                                       const InlineGraph* graph, const VertexSources& sources);
Result<std::shared_ptr<const VertexJob>> makeVertexJob(const Spec& algorithm, const InlineGraph* graph,
                                                       const VertexSources& sources);

}  // namespace loom
