#include "core/features/pregel/model/vertex_job.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/base/nearest.h"
#include "core/base/ranges.h"
#include "core/base/typed_text.h"
#include "core/features/pregel/model/graph_file.h"
#include "core/features/pregel/model/graph_generators.h"
#include "core/features/pregel/model/synthetic_supersteps.h"
#include "core/features/pregel/model/vertex_programs.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

using DataSetProperties = std::map<std::string, std::string>;

std::optional<bool> askedDirection(const Params& params) {
    if (params.text("directed") == "auto") return {};
    return params.text("directed") == "true";
}

Result<VertexGraph> buildInlineGraph(const InlineGraph& written, const Params& params) {
    VertexGraphBuilder builder;
    for (std::size_t at = 0; at < written.vertices.size(); ++at) {
        const std::uint32_t vertex = builder.vertex(written.vertices[at]);
        if (vertex != at)
            return failureAt("graph.vertices[" + std::to_string(at) + "]", "the vertex %1 is listed twice",
                             {shown(written.vertices[at])});
        if (at < written.values.size()) builder.setValue(vertex, written.values[at]);
    }
    for (std::size_t at = 0; at < written.edges.size(); ++at) {
        const InlineGraph::Edge& edge = written.edges[at];
        const std::uint32_t from = builder.vertex(edge.from);
        const std::uint32_t to = builder.vertex(edge.to);
        if (!written.vertices.empty() && std::max(from, to) >= written.vertices.size())
            return failureAt("graph.edges[" + std::to_string(at) + "]", "%1 is not among the vertices",
                             {shown(from >= written.vertices.size() ? edge.from : edge.to)});
        builder.edge(from, to, edge.weight.value_or(1));
    }
    return builder.build(askedDirection(params).value_or(written.directed));
}

GraphRecipe graphRecipeOf(GraphFamily family, const Params& params, VertexAlgorithm algorithm) {
    return {family,
            static_cast<std::uint64_t>(params.integer("vertices")),
            askedDirection(params).value_or(family == GraphFamily::tree),
            params.number("degree"),
            params.number("exponent"),
            static_cast<std::uint64_t>(params.integer("shortcuts")),
            static_cast<std::uint32_t>(params.integer("children")),
            algorithm == VertexAlgorithm::sssp ? static_cast<std::uint32_t>(params.integer("max-weight")) : 1};
}

// Returns the parameter if it is given, else the data set's value.
Result<double> vertexSetting(const Params& params, const char* name, const DataSetProperties& properties, const char* key,
                             double usual, double most) {
    if (params.has(name)) return params.number(name);
    const auto found = properties.find(key);
    if (found == properties.end()) return usual;
    const std::optional<double> number = finiteNumber(found->second);
    if (number && *number >= 0 && *number <= most) return *number;
    return failure("%1 of the data set is %2, not a number from 0 to %3", {key, shown(found->second), formatNumber(most)});
}

Status settleIterations(const Params& params, const DataSetProperties& properties, VertexJob& job) {
    const bool ranks = job.algorithm == VertexAlgorithm::pagerank;
    if (!ranks && job.algorithm != VertexAlgorithm::cdlp) return Done{};
    if (ranks) {
        const Result<double> damping = vertexSetting(params, "damping", properties, "pr.damping-factor", job.damping, 1);
        if (!damping) return damping.error();
        job.damping = *damping;
        job.tolerance = params.number("tolerance");
    }
    const char* key = ranks ? "pr.num-iterations" : "cdlp.max-iterations";
    const Result<double> iterations = job.tolerance > 0
                                          ? vertexSetting(params, "iterations", {}, key, 1000, kMaxSupersteps)
                                          : vertexSetting(params, "iterations", properties, key, ranks ? 30 : 10, kMaxSupersteps);
    if (!iterations) return iterations.error();
    job.iterations = static_cast<std::uint32_t>(*iterations);
    return Done{};
}

bool searchesFromSource(const VertexJob& job) {
    return job.algorithm == VertexAlgorithm::bfs || job.algorithm == VertexAlgorithm::sssp;
}

Status settleSource(const Params& params, const DataSetProperties& properties, VertexJob& job) {
    if (!searchesFromSource(job)) return Done{};
    std::string id = params.text("source");
    const auto named = properties.find(job.algorithm == VertexAlgorithm::bfs ? "bfs.source-vertex" : "sssp.source-vertex");
    if (id.empty() && named != properties.end()) id = named->second;
    if (id.empty() && job.edges > 0 && job.routes().degree(0) == 0)
        job.warnings.push_back(
            Message("no edge leaves the vertex %1, which is the source because its id is the lowest; name another with source=ID",
                    {shown(job.graph->id(0))}));
    if (id.empty()) return Done{};
    const std::optional<std::uint32_t> source = job.graph->find(id);
    if (!source)
        return failure("source: the graph has no vertex %1; its ids go from %2 to %3",
                       {shown(id), shown(job.graph->id(0)), shown(job.graph->id(job.graph->size() - 1))});
    job.source = *source;
    return Done{};
}

Status adoptGraph(Result<VertexGraph> graph, const Params& params, const DataSetProperties& properties, VertexJob& job) {
    if (!graph) return graph.error();
    job.graph = std::make_shared<const VertexGraph>(std::move(*graph));
    if (job.graph->directed && hasLabels(job.algorithm)) job.bothWays = bothWaysOf(*job.graph);
    job.vertices = job.graph->size();
    job.edges = static_cast<double>(job.graph->edges);
    job.arcs = static_cast<double>(job.routes().targets.size());
    if (Status settled = settleIterations(params, properties, job); !settled) return settled;
    return settleSource(params, properties, job);
}

Status adoptRecipe(const GraphRecipe& recipe, const Params& params, std::uint64_t seed, VertexJob& job) {
    const bool fits = static_cast<double>(recipe.vertices) <= kMaxVertices && recipe.edges() <= kMaxGraphEdges;
    if (fits && !params.boolean("synthetic")) return adoptGraph(drawVertexGraph(recipe, seed), params, {}, job);
    if (searchesFromSource(job) && !params.text("source").empty() && params.text("source") != "0")
        return failure("source: the synthetic mode searches from vertex 0");
    if (!params.boolean("synthetic"))
        job.warnings.push_back(
            Message("the graph is too large to hold: its supersteps are counted by a formula, and no values are computed"));
    if (Status settled = settleIterations(params, {}, job); !settled) return settled;
    return countFrontiers(recipe, job);
}

Status adoptFile(const Params& params, const GraphFileReader& read, VertexJob& job) {
    const std::string& name = params.text("graph");
    if (name.find_first_of("./\\") == std::string::npos)
        return failure("%1 (a file without a dot in its name is written ./NAME)",
                       {unknownWord(Message("graph"), name, graphFamilyNames())});
    if (!read) return failure("graph: a file cannot be read here");
    const std::vector<std::string> formats{"auto", "edges", "adjacency", "metis"};
    const auto format = static_cast<GraphFormat>(ranges::find(formats, params.text("format")) - formats.begin());
    Result<GraphFile> file = readGraphFile(name, {format, askedDirection(params), job.algorithm == VertexAlgorithm::sssp}, read);
    if (!file) return file.error();
    job.warnings.insert(job.warnings.end(), file->warnings.begin(), file->warnings.end());
    return adoptGraph(std::move(file->graph), params, file->properties, job);
}

Result<std::vector<double>> frontierCounts(const Params& params, const std::string& name) {
    std::vector<std::string_view> fields;
    splitFields(params.text(name), ':', fields);
    if (fields.size() > kMaxSupersteps) return failure("%1: there are too many supersteps", {name});
    std::vector<double> counts;
    for (const std::string_view field : fields) {
        const Result<double> count = parseQuantity(field, Dimension::number);
        if (!count || *count > 1e15)
            return failure("%1: expected counts up to 1e15 separated by colons, found %2", {name, shown(field)});
        counts.push_back(*count);
    }
    return counts;
}

Status adoptFrontiers(const Params& params, VertexJob& job) {
    const Result<std::vector<double>> active = frontierCounts(params, "active");
    if (!active) return active.error();
    const Result<std::vector<double>> messages = frontierCounts(params, "messages");
    if (!messages) return messages.error();
    if (active->size() != messages->size())
        return failure("active has %1 supersteps, but messages has %2", {active->size(), messages->size()});
    for (std::size_t step = 0; step < active->size(); ++step) job.frontiers.push_back({(*active)[step], (*messages)[step]});
    const double most = std::max(1.0, *std::max_element(active->begin(), active->end()));
    job.vertices = params.has("vertices") ? params.number("vertices") : most;
    if (job.vertices < most) return failure("more vertices are active than the graph has");
    job.arcs = job.edges = params.has("edges") ? params.number("edges") : *std::max_element(messages->begin(), messages->end());
    return Done{};
}

// `family` is empty for a graph that is read from a file or written in the scenario.
void warnOfUnusedGraphParams(const Params& params, std::optional<GraphFamily> family, bool isFile, Messages& warnings) {
    for (const auto& [name, isUsed] : {std::pair{"vertices", family.has_value()},
                                       {"shortcuts", family.has_value()},
                                       {"degree", family == GraphFamily::powerLaw || family == GraphFamily::random},
                                       {"exponent", family == GraphFamily::powerLaw},
                                       {"children", family == GraphFamily::tree},
                                       {"max-weight", family && family != GraphFamily::road},
                                       {"format", isFile}})
        if (!isUsed && params.isGiven(name))
            warnings.push_back(Message("`%1` has no effect on this kind of graph", {name}).tagged(MessageTag::unusedSetting));
}

Status adoptAnyGraph(const Params& params, const InlineGraph* graph, const VertexSources& sources, VertexJob& job) {
    if (job.algorithm == VertexAlgorithm::frontiers)
        return graph == nullptr ? adoptFrontiers(params, job) : failure("frontiers takes counts, not a graph");
    const std::vector<std::string>& families = graphFamilyNames();
    const auto named = ranges::find_if(families, [&](const std::string& name) { return sameWord(name, params.text("graph")); });
    std::optional<GraphFamily> family;
    if (graph == nullptr && named != families.end()) family = static_cast<GraphFamily>(named - families.begin());
    warnOfUnusedGraphParams(params, family, graph == nullptr && !family, job.warnings);
    if (family) return adoptRecipe(graphRecipeOf(*family, params, job.algorithm), params, sources.seed, job);
    if (params.boolean("synthetic")) return failure("synthetic: only a generated graph has a formula");
    if (graph == nullptr) return adoptFile(params, sources.read, job);
    for (std::size_t at = 0; job.algorithm == VertexAlgorithm::sssp && at < graph->edges.size(); ++at)
        if (const double weight = graph->edges[at].weight.value_or(1); weight < 0 || weight > kMaxEdgeWeight)
            return failureAt("graph.edges[" + std::to_string(at) + "]", "shortest paths need weights from 0 to 1e200");
    return adoptGraph(buildInlineGraph(*graph, params), params, {}, job);
}

}  // namespace

Result<std::shared_ptr<const VertexJob>> makeVertexJob(const std::string& algorithm, const Params& params,
                                                       const InlineGraph* graph, const VertexSources& sources) {
    const Result<const RegistryEntry*> entry = findEntry(vertexJobEntries(), algorithm, Message("algorithm"));
    if (!entry) return entry.error();
    auto job = std::make_shared<VertexJob>();
    job->algorithm = static_cast<VertexAlgorithm>(*entry - vertexJobEntries().data());
    if (params.has("partitions")) job->partitions = static_cast<std::uint32_t>(params.integer("partitions"));
    job->vertexWork = params.number("vertex-work");
    job->messageWork = params.number("message-work");
    job->edgeWork = params.number("edge-work");
    job->messageBytes = params.number("message-bytes");
    job->vertexBytes = params.number("vertex-bytes");
    job->edgeBytes = params.number("edge-bytes");
    if (const Status adopted = adoptAnyGraph(params, graph, sources, *job); !adopted) return adopted.error();
    return std::shared_ptr<const VertexJob>(std::move(job));
}

Result<std::shared_ptr<const VertexJob>> makeVertexJob(const Spec& algorithm, const InlineGraph* graph,
                                                       const VertexSources& sources) {
    const Result<const RegistryEntry*> entry = findEntry(vertexJobEntries(), algorithm.name, Message("algorithm"));
    if (!entry) return entry.error();
    const Result<Params> params = checkParams(algorithm, **entry);
    if (!params) return params.error();
    return makeVertexJob((*entry)->name, *params, graph, sources);
}

}  // namespace loom
