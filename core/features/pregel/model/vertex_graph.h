// A graph whose vertices run a program: the data of a job, not its tasks.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "core/base/result.h"

namespace loom {

// The largest graph that is held in memory.
inline constexpr double kMaxVertices = 2e7;
inline constexpr double kMaxGraphEdges = 1e8;
// No sum of such weights overflows.
inline constexpr double kMaxEdgeWeight = 1e200;

struct VertexPair {
    std::uint32_t from = 0, to = 0;
};
struct VertexPoint {
    float x = 0, y = 0;  // y points up
};

// Compressed sparse rows.
struct Adjacency {
    std::vector<std::uint32_t> start{0};  // each vertex's offset in `targets`, followed by the end
    std::vector<std::uint32_t> targets;
    std::vector<double> weights;  // parallel to `targets`; empty if all weights are 1

    [[nodiscard]] std::span<const std::uint32_t> of(std::uint32_t vertex) const {
        return {targets.data() + start[vertex], degree(vertex)};
    }
    [[nodiscard]] std::uint32_t degree(std::uint32_t vertex) const { return start[vertex + 1] - start[vertex]; }
};

// Vertices are numbered from 0 in the order of their ids: as numbers if all are whole numbers, else as text.
struct VertexGraph {
    bool directed = true;
    Adjacency out;                      // rows ascend; an undirected edge stands in the rows of both its ends
    std::uint64_t edges = 0;            // an undirected edge counts once
    std::uint64_t repeated = 0;         // duplicate edges, which were merged keeping the lowest weight
    std::vector<std::int64_t> numbers;  // the ids; empty where they are text
    std::vector<std::string> names;     // the ids; empty where they are numbers
    std::vector<VertexPoint> places;    // coordinates; empty if unknown
    std::vector<double> values;         // initial values, if any; NaN for a vertex without one

    [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(out.start.size() - 1); }
    [[nodiscard]] std::string id(std::uint32_t vertex) const;
    [[nodiscard]] std::optional<std::uint32_t> find(std::string_view id) const;
};

// Builds a graph of vertices with the ids 0 to `vertices` - 1. `weights` is empty or as long as `pairs`.
VertexGraph graphOfPairs(std::uint32_t vertices, std::span<const VertexPair> pairs, std::span<const double> weights,
                         bool directed);
// Every edge of a directed graph forwards and backwards, without weights. Two opposite edges give each end two entries.
Adjacency bothWaysOf(const VertexGraph& graph);

// Collects vertices by any ids, and their edges. Used once.
class VertexGraphBuilder {
public:
    // Returns the same number for the same id until build(). "7" and "007" are two ids.
    std::uint32_t vertex(std::string_view id);
    std::uint32_t vertex(std::int64_t id);
    void edge(std::uint32_t from, std::uint32_t to, double weight = 1);
    void setValue(std::uint32_t vertex, double value);
    void setPlace(std::uint32_t vertex, VertexPoint place);

    [[nodiscard]] std::size_t vertexCount() const { return numbers_.size(); }
    [[nodiscard]] std::size_t edgeCount() const { return pairs_.size(); }
    // Refuses more than kMaxVertices and kMaxGraphEdges. Readers call this while they read.
    [[nodiscard]] Status fits() const;
    Result<VertexGraph> build(bool directed);

private:
    std::uint32_t add(std::int64_t number);
    // The number that build() gives to each vertex.
    std::vector<std::uint32_t> sortIds(VertexGraph& ids);

    std::vector<std::uint32_t> small_;  // by id, for the small numbers that most files have
    std::unordered_map<std::int64_t, std::uint32_t> large_;
    std::unordered_map<std::string, std::uint32_t> texts_;
    std::vector<std::int64_t> numbers_;  // by vertex; unused for a text
    std::vector<VertexPair> pairs_;
    std::vector<double> weights_, values_;
    std::vector<VertexPoint> places_;
    std::size_t placed_ = 0;
};

}  // namespace loom
