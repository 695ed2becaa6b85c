// The readers of the formats of graphs. Inside core/features/pregel/model only.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/features/pregel/model/vertex_graph.h"
#include "core/io/text/lines.h"

namespace loom {

// The part of a graph that has been read so far.
struct VertexGraphDraft {
    bool weighted = false;  // as in GraphReading
    VertexGraphBuilder builder = {};
    std::optional<bool> directed = {};  // as the file says
    bool hasWeights = false;
    bool decimalComma = false;     // a decimal comma is allowed, as spreadsheets write it between semicolons
    bool listsBothEnds = false;    // an undirected edge is expected twice
    std::size_t listed = 0;        // vertices read from a separate vertex file, which edges must keep to; 0 without one
    std::size_t weightColumn = 2;  // the weight column of an edge list without a heading
    Messages warnings = {};

    // `weight` is a word of the line, or empty.
    Status edge(const Lines& lines, std::uint32_t from, std::uint32_t to, std::string_view weight);
};

// One edge per line: SNAP, KONECT, the .e of LDBC Graphalytics, NetworkX, CSV.
Status readEdgeList(std::string_view text, VertexGraphDraft& draft);
// One vertex per line, with its value if any: the .v of LDBC Graphalytics.
Status readVertexList(std::string_view text, VertexGraphDraft& draft);
// Each line holds a vertex followed by its neighbours.
Status readAdjacencyList(std::string_view text, VertexGraphDraft& draft);
// [id,value,[[target,weight],...]]: Giraph's JsonLongDoubleFloatDoubleVertexInputFormat.
Status readGiraphVertices(std::string_view text, VertexGraphDraft& draft);
Status readMatrixMarket(std::string_view text, VertexGraphDraft& draft);
// "p sp" with arcs (9th DIMACS challenge), or "p edge" with edges.
Status readDimacsGraph(std::string_view text, VertexGraphDraft& draft);
Status readDimacsPlaces(std::string_view text, VertexGraphDraft& draft);
Status readMetisGraph(std::string_view text, VertexGraphDraft& draft);

[[nodiscard]] inline bool isGraphComment(std::string_view trimmed) {
    return trimmed.starts_with('#') || trimmed.starts_with('%') || trimmed.starts_with("//");
}

}  // namespace loom
