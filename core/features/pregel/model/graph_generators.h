// Generated graphs. Ids run from 0 to vertices - 1.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/features/pregel/model/vertex_graph.h"

namespace loom {

enum class GraphFamily : std::uint8_t {
    powerLaw,  // the ends of edges are drawn with weights that fall with the id (Chung and Lu, PNAS 2002): the hubs come first
    road,      // a grid with moved crossings and missing streets; connected, 2.8 neighbours, weights are lengths
    ring,
    random,  // the ends of edges are drawn evenly (Erdos and Renyi)
    tree,    // complete, level by level; vertex 0 is its root
    grid,    // as square as can be, row by row
};
// The names, in the order of the enumeration.
const std::vector<std::string>& graphFamilyNames();

struct GraphRecipe {
    GraphFamily family = GraphFamily::powerLaw;
    std::uint64_t vertices = 2;
    bool directed = false;
    double degree = 10;           // powerLaw, random: mean neighbours, or out-edges where it is directed
    double exponent = 2.5;        // powerLaw: exponent of the degree distribution; above 2
    std::uint64_t shortcuts = 0;  // further edges between random vertices
    std::uint32_t children = 2;   // children per vertex of a tree
    std::uint32_t maxWeight = 1;  // weights are drawn from 1 to this, except for roads

    // The number of edges before duplicates are merged; for a road network, its mean.
    [[nodiscard]] double edges() const;
};

// The recipe must be within kMaxVertices and kMaxGraphEdges. Every random edge has a stream of its own, so one more leaves the
// others in place.
VertexGraph drawVertexGraph(const GraphRecipe& recipe, std::uint64_t seed);

}  // namespace loom
