#include "core/features/pregel/workload/vertex_fields.h"

#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/base/result.h"
#include "core/features/dataflow/model/dataflow.h"
#include "core/features/dataflow/model/explicit_graph.h"
#include "core/features/pregel/model/vertex_dataflow.h"
#include "core/features/pregel/model/vertex_job.h"
#include "core/io/fields/json_values.h"
#include "core/workloads/generator.h"
#include "core/workloads/system_job.h"

namespace loom {

namespace {

// The job's other forms are derived from its dataflow.
Result<SystemJob> jobOfVertices(const Result<std::shared_ptr<const VertexJob>>& vertices) {
    if (!vertices) return vertices.error();
    SystemJob job = jobOfDataflow(JobForm<Dataflow>([made = *vertices]() -> JobForm<Dataflow>::Made {
        Result<DataflowSpec> spec = vertexDataflow(*made);
        if (!spec) return spec.error();
        return makeDataflow(std::move(*spec));
    }));
    job.add(JobForm<VertexJob>(*vertices));
    job.warnings = (*vertices)->warnings;
    return job;
}

struct VertexSource {
    Spec algorithm;  // the algorithm without its parameter `graph`
    std::optional<InlineGraph> graph;
    std::string graphName;  // without an inline graph: a graph family or a file
};

Status readVertexId(const Json& value, std::string& id) {
    if (value.is_string() && !value.get_ref<const std::string&>().empty()) return readText(value, id);
    if (!value.is_number_integer()) return failure("expected a whole number or a name, found %1", {kindOf(value)});
    id = value.dump();
    return Done{};
}

Status readVertexNumber(const Json& value, double& number) {
    if (!value.is_number()) return failure("expected a number, found %1", {kindOf(value)});
    number = value.get<double>();
    return Done{};
}

Status readInlineGraphEdge(const Json& value, InlineGraph::Edge& edge) {
    if (!value.is_array() || value.size() < 2 || value.size() > 3) return failure("expected [from, to] or [from, to, weight]");
    for (std::size_t i = 0; i < value.size(); ++i) {
        const Status read =
            i < 2 ? readVertexId(value[i], i == 0 ? edge.from : edge.to) : readVertexNumber(value[i], edge.weight.emplace());
        if (!read) return errorBelow(i, read.error());
    }
    return Done{};
}

void declareInlineGraphEdge(FieldDef& field, InlineGraph::Edge& edge) {
    field.readBy([&](const Json& value) { return readInlineGraphEdge(value, edge); })
        .schema(R"({"type": "array", "minItems": 2, "maxItems": 3, "items": {"type": ["number", "string"]}})")
        .custom([&] {
            Json ends = Json::array({numberOrTextJson(edge.from), numberOrTextJson(edge.to)});
            if (edge.weight.has_value()) ends.push_back(*edge.weight);
            return ends;
        });
}

void describeInlineGraph(Fields& f, InlineGraph& graph) {
    f.key("directed", "false: every edge leads both ways").byDefault(true).boolean(graph.directed);
    f.key("vertices", "default: the ends of the edges").list(graph.vertices, [](FieldDef& each, std::string& id) {
        each.readBy([&](const Json& value) { return readVertexId(value, id); })
            .schema(R"({"type": ["integer", "string"]})")
            .custom([&] { return numberOrTextJson(id); });
    });
    f.key("values", "initial value of each vertex, for max-value").list(graph.values, [](FieldDef& each, double& number) {
        each.readBy([&](const Json& value) { return readVertexNumber(value, number); })
            .number(number, -FieldOptions::kNoLimit, FieldOptions::kNoLimit);
    });
    f.key("edges", "[from, to] or [from, to, weight]").required().list(graph.edges, declareInlineGraphEdge);
    if (!graph.values.empty() && graph.values.size() != graph.vertices.size())
        f.fail("values", Message("expected one for each of the %1 in \"vertices\"", {graph.vertices.size()}));
}

Status readVertexParameter(const Json& value, const std::string& name, Spec& algorithm) {
    if (value.is_structured() || value.is_null()) return failure("expected a number or text, found %1", {kindOf(value)});
    algorithm.set(name, value.is_string() ? value.get<std::string>() : value.dump());
    if (const Result<Spec> again = parseSpec(algorithm.text()); !again || *again != algorithm)
        return failure("brackets, commas, quotes and blanks at the ends are not allowed in a parameter");
    return Done{};
}

void describeVertexParameters(Fields& f, Spec& algorithm) {
    std::set<std::string_view> declared{"graph"};
    for (const RegistryEntry& entry : vertexJobEntries())
        for (const ParamDef& param : entry.params) {
            if (!declared.insert(param.name).second) continue;
            const bool takesFlag = param.type == ParamType::boolean || ranges::count(param.choices, "true") > 0;
            const char* schema = takesFlag                         ? R"({"type": ["boolean", "string"]})"
                                 : param.type == ParamType::choice ? R"({"type": "string"})"
                                                                   : R"({"type": ["number", "string"]})";
            // The help of "iterations" names a default that differs between the algorithms.
            f.key(param.name, param.name == "iterations" ? "number of iterations of pagerank or cdlp" : param.help.c_str())
                .readBy([&](const Json& value) { return readVertexParameter(value, param.name, algorithm); })
                .schema(schema)
                .writtenIf(false)
                .custom({});
        }
}

// Checks the algorithm, and takes the graph out of its brackets.
void settleVertexAlgorithm(Fields& f, VertexSource& source) {
    Result<Spec> known = asRegistered(source.algorithm, vertexJobEntries(), Message("algorithm"));
    if (!known) return f.fail("algorithm", known.error().cause);
    source.algorithm = std::move(*known);
    const std::string* named = source.algorithm.find("graph");
    if (named == nullptr) return;
    if (f.has("graph")) f.fail("graph", Message("the algorithm names a graph, too"));
    source.graphName = *named;
    ranges::erase_if(source.algorithm.arguments, [](const auto& argument) { return argument.first == "graph"; });
}

void describeVertexSource(Fields& f, VertexSource& source) {
    f.about("a graph and the program that its vertices run");
    f.key("algorithm",
          "bfs, sssp, pagerank, wcc, cdlp, max-value or frontiers; its parameters may stand in brackets or as keys beside it")
        .required()
        .registry(vertexJobEntries)
        .spec(source.algorithm);
    describeVertexParameters(f, source.algorithm);
    if (f.reads()) settleVertexAlgorithm(f, source);
    FieldDef graph = f.key("graph", "power-law, road, ring, random, tree, grid, a file's path, or the graph itself");
    const bool isText = graph.givenText() != nullptr;
    if (graph.takes(isText, true)) graph.text(source.graphName);
    if (graph.takes(!isText, true)) graph.object("vertexGraph", source.graph, describeInlineGraph);
}

struct VertexDescription final : JobDescription {
    explicit VertexDescription(VertexSource written) : source(std::move(written)) {}

    [[nodiscard]] Json json() const override {
        return writeFields([&](Fields& f) { describeVertexSource(f, const_cast<VertexSource&>(source)); });
    }
    [[nodiscard]] bool drawsFromSeed() const override { return !source.graph && !namesJobFile(source.graphName); }
    [[nodiscard]] Result<SystemJob> build(const JobSources& sources) const override {
        Spec whole = source.algorithm;
        if (!source.graphName.empty()) whole.set("graph", source.graphName);
        return jobOfVertices(
            makeVertexJob(whole, source.graph.has_value() ? &*source.graph : nullptr, {sources.seed, sources.read}));
    }

    VertexSource source;
};

}  // namespace

void describeVertexJob(Fields& f, JobPointer& job) {
    VertexSource source;
    describeVertexSource(f, source);
    if (f.reads()) job = std::make_shared<VertexDescription>(std::move(source));
}

std::vector<Generator> vertexGenerators() {
    const auto build = [](const std::string& name, const Params& params, const JobSources& sources) {
        return jobOfVertices(makeVertexJob(name, params, nullptr, {sources.seed, sources.read}));
    };
    std::vector<Generator> rows;
    for (const RegistryEntry& entry : vertexJobEntries())
        rows.push_back(
            {.entry = entry, .buildJob = build, .fileParameter = entry.params.front().name == "graph" ? "graph" : nullptr});
    return rows;
}

}  // namespace loom
