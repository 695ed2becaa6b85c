#include "core/features/pregel/model/graph_file.h"

#include <filesystem>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/features/pregel/model/graph_formats.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

using GraphProperties = std::map<std::string, std::string>;

// "roads/NY.gr.gz" is "roads/NY", ".gr" and ".gz".
struct GraphFileName {
    std::string stem, kind, packing;
};

GraphFileName partsOfGraphName(const std::string& name) {
    std::filesystem::path path(name);
    GraphFileName parts;
    if (path.extension() == ".gz" || path.extension() == ".zst") {
        parts.packing = path.extension().string();
        path.replace_extension();
    }
    parts.kind = lowerCase(path.extension().string());
    parts.stem = path.replace_extension().string();
    return parts;
}

struct GraphText {
    std::string name, text;
};

// Looks for a sibling file that is compressed like the named file, or uncompressed.
std::optional<GraphText> graphTextBeside(const GraphFileName& parts, const char* kind, const GraphFileReader& read) {
    const std::string plain = parts.stem + kind;
    if (Result<std::string> text = read(plain)) return GraphText{plain, std::move(*text)};
    if (parts.packing.empty()) return {};
    if (Result<std::string> text = read(plain + parts.packing)) return GraphText{plain + parts.packing, std::move(*text)};
    return {};
}

// Lines such as "graph.example-directed.bfs.source-vertex = 1".
GraphProperties graphalyticsProperties(std::string_view text) {
    GraphProperties properties;
    Lines lines(text);
    for (std::string_view line; lines.next(line);) {
        const std::size_t equals = line.find('=');
        if (equals == std::string_view::npos || !trim(line).starts_with("graph.")) continue;
        const std::string_view key = trim(line.substr(0, equals));
        for (const std::string known :
             {"vertex-file", "edge-file", "directed", "meta.edges", "edge-properties.names", "bfs.source-vertex",
              "sssp.source-vertex", "sssp.weight-property", "pr.damping-factor", "pr.num-iterations", "cdlp.max-iterations"})
            if (key.ends_with("." + known)) properties[known] = trim(line.substr(equals + 1));
    }
    return properties;
}

void followGraphalyticsProperties(GraphProperties& properties, VertexGraphDraft& draft) {
    if (properties.contains("directed")) draft.directed = !sameWord(properties["directed"], "false");
    if (!properties.contains("edge-properties.names") || !properties.contains("sssp.weight-property")) return;
    std::vector<std::string_view> names;
    splitFields(properties["edge-properties.names"], ',', names);
    const auto found = ranges::find(names, properties["sssp.weight-property"]);
    if (found != names.end()) draft.weightColumn += static_cast<std::size_t>(found - names.begin());
}

// A data set of LDBC Graphalytics, by any of its three files.
Status readGraphalytics(GraphText named, const GraphFileReader& read, VertexGraphDraft& draft, GraphProperties& properties) {
    const GraphFileName parts = partsOfGraphName(named.name);
    if (parts.kind == ".properties")
        properties = graphalyticsProperties(named.text);
    else if (const std::optional<GraphText> beside = graphTextBeside({parts.stem, "", ""}, ".properties", read))
        properties = graphalyticsProperties(beside->text);
    followGraphalyticsProperties(properties, draft);
    const auto part = [&](const char* kind, const char* key) -> std::optional<GraphText> {
        if (parts.kind == kind) return std::move(named);
        if (!properties.contains(key)) return graphTextBeside(parts, kind, read);
        const std::filesystem::path path = std::filesystem::path(parts.stem).parent_path() / properties[key];
        const GraphFileName given = partsOfGraphName(path.string());
        return graphTextBeside({given.stem, "", parts.packing.empty() ? given.packing : parts.packing}, given.kind.c_str(), read);
    };
    if (const std::optional<GraphText> vertices = part(".v", "vertex-file")) {
        if (const Status listed = readVertexList(vertices->text, draft); !listed) return listed.error().in(vertices->name);
    } else if (properties.contains("vertex-file")) {
        draft.warnings.push_back(
            Message("%1 cannot be read, so vertices without edges are missing", {shown(properties["vertex-file"])}));
    }
    const std::optional<GraphText> edges = part(".e", "edge-file");
    if (!edges) return failure("the file of its edges, NAME.e or as \"graph.NAME.edge-file\" says, cannot be read beside it");
    if (const Status listed = readEdgeList(edges->text, draft); !listed) return listed.error().in(edges->name);
    if (properties.contains("meta.edges") && wholeNumber(properties["meta.edges"]) != draft.builder.edgeCount())
        draft.warnings.push_back(Message("its properties list %1 edges, but there are %2",
                                         {shown(properties["meta.edges"]), draft.builder.edgeCount()}));
    return Done{};
}

bool isDimacsGraph(std::string_view text) {
    Lines lines(text);
    std::vector<std::string_view> fields;
    for (std::string_view line; lines.next(line);) {
        splitWords(line, fields);
        if (fields.empty() || fields[0] == "c") continue;
        return fields.size() == 4 && fields[0] == "p" && !isNumber(fields[1]) && isNumber(fields[2]);
    }
    return false;
}

// Names a format that would otherwise be misread as an edge list; empty for any other text.
Message foreignGraphFormat(std::string_view text) {
    const std::string start = lowerCase(text.substr(0, 4096));
    if (start.find('\0') != std::string::npos) return Message("a binary file");
    if (start.starts_with("<?xml") || start.starts_with("<graphml") || start.starts_with("<gexf"))
        return Message::verbatim("XML");
    if (start.starts_with("<!doctype") || start.starts_with("<html")) return Message("a web page");
    if (start.starts_with('{')) return Message::verbatim("JSON");
    if (start.starts_with("*vertices") || start.starts_with("*network")) return Message("Pajek's format");
    if (start.starts_with("digraph") || start.starts_with("graph {") || start.starts_with("strict "))
        return Message::verbatim("DOT");
    if (start.starts_with("graph [") || start.starts_with("graph\n[") || start.starts_with("creator \""))
        return Message::verbatim("GML");
    return {};
}

Status readAnyGraph(GraphText named, GraphFormat format, const GraphFileReader& read, VertexGraphDraft& draft,
                    GraphProperties& properties) {
    const GraphFileName parts = partsOfGraphName(named.name);
    const std::string_view start = withoutLeadingBlanks(named.text);
    if (format == GraphFormat::adjacency) return readAdjacencyList(named.text, draft);
    if (format == GraphFormat::edges) return readEdgeList(named.text, draft);
    if (format == GraphFormat::metis || parts.kind == ".graph" || parts.kind == ".metis")
        return readMetisGraph(named.text, draft);
    if (parts.kind == ".adjlist") return readAdjacencyList(named.text, draft);
    if (parts.kind == ".e" || parts.kind == ".v" || parts.kind == ".properties")
        return readGraphalytics(std::move(named), read, draft, properties);
    if (const std::string banner = lowerCase(start.substr(0, 14)); banner.find("%matrixmarket") != std::string::npos)
        return readMatrixMarket(named.text, draft);
    if (start.starts_with('[')) return readGiraphVertices(named.text, draft);
    if (const Message foreign = foreignGraphFormat(start); !foreign.empty())
        return failure("%1 is not read as a graph; export a list of its edges, one on each line", {foreign});
    if (!isDimacsGraph(start)) return readEdgeList(named.text, draft);
    if (Status arcs = readDimacsGraph(named.text, draft); !arcs) return arcs;
    const std::optional<GraphText> places = graphTextBeside(parts, ".co", read);
    if (!places) return Done{};
    const Status placed = readDimacsPlaces(places->text, draft);
    return placed ? placed : Status(placed.error().in(places->name));
}

}  // namespace

Result<GraphFile> readGraphFile(const std::string& name, const GraphReading& reading, const GraphFileReader& read) {
    Result<std::string> text = read(name);
    if (!text) return text.error().in(name);
    VertexGraphDraft draft{reading.weighted};
    GraphProperties properties;
    if (const Status taken = readAnyGraph({name, std::move(*text)}, reading.format, read, draft, properties); !taken)
        return taken.error().in(name);
    Result<VertexGraph> graph = draft.builder.build(reading.directed.value_or(draft.directed.value_or(true)));
    if (!graph) return graph.error().in(name);
    if (reading.weighted && !draft.hasWeights)
        draft.warnings.push_back(Message("it has no weights, so every edge has the length 1"));
    if (graph->repeated > 0 && (graph->directed || !(draft.listsBothEnds || graph->repeated == graph->edges)))
        draft.warnings.push_back(Message("duplicate edges are merged, keeping the lightest: %1", {graph->repeated}));
    for (Message& warning : draft.warnings) warning = Message("%1: %2", {name, warning});
    return GraphFile{std::move(*graph), std::move(properties), std::move(draft.warnings)};
}

}  // namespace loom
