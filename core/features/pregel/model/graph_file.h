// Reads graphs from common file formats.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"
#include "core/features/pregel/model/vertex_graph.h"
#include "core/features/pregel/model/vertex_job.h"

namespace loom {

// `detect` tells Matrix Market, DIMACS and Giraph's JSON by their content and METIS by its name; the rest are edge lists.
enum class GraphFormat : std::uint8_t { detect, edges, adjacency, metis };

struct GraphReading {
    GraphFormat format = GraphFormat::detect;
    std::optional<bool> directed = {};  // if unset, the file decides, and the default is directed
    bool weighted = false;              // weights are read, and must be numbers that are not negative
};

struct GraphFile {
    VertexGraph graph;
    // Properties of LDBC Graphalytics, without "graph.NAME.": "bfs.source-vertex".
    std::map<std::string, std::string> properties = {};
    Messages warnings = {};
};

// Errors name the file and the line.
Result<GraphFile> readGraphFile(const std::string& name, const GraphReading& reading, const GraphFileReader& read);

}  // namespace loom
