// GraphML (graphml.graphdrawing.org): nodes are tasks, edges carry bytes. Values go by their keys' names: those that
// write_graphml uses, and what graph libraries call the same.
#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/formats/workflows/graph_weights.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/workload_draft.h"
#include "core/features/readers/xml_tree.h"
#include "core/io/text/lines.h"
#include "core/io/text/recognise.h"

namespace loom {
namespace {

enum class Value { name, kind, work, runtime, cores, memory, accelerator, bytes, weight };
constexpr std::pair<std::string_view, Value> kNodeValues[] = {
    {"name", Value::name},        {"label", Value::name},  {"kind", Value::kind},     {"category", Value::kind},
    {"type", Value::kind},        {"work", Value::work},   {"flops", Value::work},    {"runtime", Value::runtime},
    {"duration", Value::runtime}, {"cores", Value::cores}, {"memory", Value::memory}, {"accelerator", Value::accelerator}};
constexpr std::pair<std::string_view, Value> kEdgeValues[] = {
    {"bytes", Value::bytes}, {"size", Value::bytes}, {"data", Value::bytes}};

class GraphMlReader {
public:
    GraphMlReader(const XmlSource& source, WorkloadDraft& draft) : source_(source), draft_(draft) {}

    Status add(const XmlElement& element) {
        if (draft_.failed()) return Done{};
        const std::string_view name = element.name();
        if (name == "key") return addKey(element);
        if (name == "graph") return openGraph(element);
        if (name == "node") return addNode(element);
        if (name == "edge") return addEdge(element);
        return name == "hyperedge" ? Status(failureAt(element.place(), "hyperedges are not read")) : Status(Done{});
    }
    Status finish();

private:
    struct Key {
        std::string id;
        bool ofNodes, ofEdges;
        Value value;
        std::string standard;  // the key's default value
    };
    struct Edge {
        std::uint32_t from, to;  // indices into `ids_`
        double bytes, weight;    // NaN if absent
        std::size_t offset;
    };

    Status addKey(const XmlElement& key);
    Status openGraph(const XmlElement& graph);
    Status addNode(const XmlElement& node);
    Status addEdge(const XmlElement& edge);
    // Calls `take` with each value the element has or leaves to its key.
    template <class Take>
    Status eachValue(const XmlElement& element, bool edge, Take take) const;

    const XmlSource& source_;
    WorkloadDraft& draft_;
    GraphWeights weights_{draft_};
    std::vector<Key> keys_;
    bool open_ = false;
    TextTable ids_;                      // edges may stand before their nodes
    std::vector<std::uint32_t> taskOf_;  // by number in `ids_`
    std::vector<Edge> edges_;
};

Status GraphMlReader::addKey(const XmlElement& key) {
    const std::string name = key.text("attr.name", key.text("id")), domain = key.text("for", "all");
    std::string standard;
    for (const XmlElement& child : key.children())
        if (child.name() == "default") standard = child.content();
    const auto enter = [&](const auto& values, bool edges) {
        for (const auto& [known, value] : values)
            if (known == name && (domain == "all" || domain == (edges ? "edge" : "node")))
                keys_.push_back({key.text("id"), !edges, edges, value, standard});
    };
    enter(kNodeValues, false);
    enter(kEdgeValues, true);
    if (isWeightKey(name))
        keys_.push_back(
            {key.text("id"), domain == "all" || domain == "node", domain == "all" || domain == "edge", Value::weight, standard});
    if (isScheduleKey(name)) draft_.ignoreKey(name);
    return Done{};
}

Status GraphMlReader::openGraph(const XmlElement& graph) {
    if (open_) return failureAt(graph.place(), "a second graph; one is read");
    open_ = true;
    if (graph.text("edgedefault") == "undirected")
        return failureAt(graph.place(), "the graph is undirected: tasks need a direction");
    return Done{};
}

template <class Take>
Status GraphMlReader::eachValue(const XmlElement& element, bool edge, Take take) const {
    const std::vector<XmlElement> children = element.children();
    for (const Key& key : keys_) {
        if (!(edge ? key.ofEdges : key.ofNodes)) continue;
        const auto stated =
            ranges::find_if(children, [&](const XmlElement& c) { return c.name() == "data" && c.text("key") == key.id; });
        const std::string& text = stated == children.end() ? key.standard : stated->content();
        if (text.empty()) continue;
        if (key.value == Value::name || key.value == Value::kind || key.value == Value::accelerator ||
            key.value == Value::weight) {
            take(key.value, text, 0.0);
            continue;
        }
        const std::optional<double> number = finiteNumber(text);
        if (!number || *number < 0)
            return failureAt(element.place(), "%1: expected a number of at least 0, not %2",
                             {element.text("id", "an edge"), shown(text)});
        take(key.value, text, *number);
    }
    return Done{};
}

Status GraphMlReader::addNode(const XmlElement& node) {
    const std::string id = node.text("id");
    if (id.empty()) return failureAt(node.place(), "a node has no id");
    std::string name = id, kind, accelerator;
    DraftTask task;
    double weight = RecordedRun::kUnknown;
    Status read = eachValue(node, false, [&](Value value, const std::string& text, double number) {
        if (value == Value::name) name = text;
        if (value == Value::kind) kind = text;
        if (value == Value::accelerator) accelerator = text;
        if (value == Value::work) task.work = number;
        if (value == Value::runtime) task.runtime = number;
        if (value == Value::cores) task.cores = number;
        if (value == Value::memory) task.memory = number;
        if (value == Value::weight) weight = parseWeight(text);
    });
    if (!read) return read;
    task.name = name;
    task.kind = kind;
    task.accelerator = accelerator;
    weights_.applyTo(task, weight);
    const std::uint32_t number = ids_.number(id);
    taskOf_.resize(std::max<std::size_t>(taskOf_.size(), number + 1), TextTable::kNone);
    if (taskOf_[number] != TextTable::kNone) return failureAt(node.place(), "duplicate node id %1", {shown(id)});
    taskOf_[number] = draft_.addTask(task);
    return Done{};
}

Status GraphMlReader::addEdge(const XmlElement& edge) {
    double bytes = RecordedRun::kUnknown, weight = RecordedRun::kUnknown;
    if (edge.text("directed") == "false") return failureAt(edge.place(), "the edge is undirected: tasks need a direction");
    Status read = eachValue(edge, true, [&](Value value, const std::string& text, double number) {
        if (value == Value::bytes) bytes = number;
        if (value == Value::weight) weight = parseWeight(text);
    });
    if (!read) return read;
    if (edges_.size() >= draft_.limits().edges)
        return failureAt(edge.place(), "more than %1 dependencies", {draft_.limits().edges});
    edges_.push_back({ids_.number(edge.text("source")), ids_.number(edge.text("target")), bytes, weight, edge.offset()});
    return Done{};
}

Status GraphMlReader::finish() {
    taskOf_.resize(ids_.size(), TextTable::kNone);
    for (const Edge& edge : edges_) {
        for (const std::uint32_t end : {edge.from, edge.to})
            if (taskOf_[end] == TextTable::kNone)
                return failureAt(source_.place(edge.offset), "the edge names node %1, which does not exist",
                                 {shown(ids_.text(end))});
        const std::uint32_t from = taskOf_[edge.from], to = taskOf_[edge.to];
        const double bytes = weights_.bytesOfEdge(from, to, edge.weight, !std::isnan(edge.bytes)).value_or(edge.bytes);
        if (bytes > 0)
            draft_.addEdge(from, to, bytes);
        else
            draft_.addEdge(from, to);
    }
    weights_.tell();
    return Done{};
}

bool looksLikeGraphml(std::string_view content) { return xmlRoot(content) == "graphml"; }

Status importGraphml(std::string_view content, WorkloadDraft& draft) {
    const Result<XmlSource> source = XmlSource::of(content);
    if (!source) return source.error();
    XmlLimits limits;
    limits.depth = draft.limits().depth;
    GraphMlReader reader(*source, draft);
    const auto passRoot = [](const XmlElement&) { return Status(Done{}); };
    const Status walked =
        XmlWalk(*source, limits, "graph").each(passRoot, [&](const XmlElement& element) { return reader.add(element); });
    return walked ? reader.finish() : walked;
}

}  // namespace

const WorkloadImporter kGraphmlImporter{
    .name = "GraphML", .recognises = looksLikeGraphml, .parse = byDraft<importGraphml>, .syntax = "XML"};

}  // namespace loom
