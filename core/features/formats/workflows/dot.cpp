// DOT as SimGrid reads it: a node's size is its work in flop, an edge's size the bytes it carries. Weights stand in for sizes.
#include <algorithm>
#include <cctype>
#include <cmath>

#include "core/base/stable_sort.h"
#include "core/features/formats/workflows/dot_lexer.h"
#include "core/features/formats/workflows/dot_parser.h"
#include "core/features/formats/workflows/graph_weights.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/place.h"
#include "core/io/text/recognise.h"
#include "core/io/text/text_encoding.h"

namespace loom {
namespace {

// Between two nodes there is one dependency. Under `strict` an edge that is written again is the first one, which only a size of
// its own changes, not a later default; else several edges carry the sum.
void mergeRepeated(DotGraph& graph, WorkloadDraft& draft) {
    stableSort(graph.edges, [](const DotEdge& a, const DotEdge& b) {
        return std::pair(a.from, a.to) < std::pair(b.from, b.to);
    });
    CaseTally repeated;
    std::size_t kept = 0;
    for (const DotEdge& edge : graph.edges) {
        if (kept == 0 || graph.edges[kept - 1].from != edge.from || graph.edges[kept - 1].to != edge.to) {
            graph.edges[kept++] = edge;
            continue;
        }
        repeated.add(graph.names.text(edge.from) + " -> " + graph.names.text(edge.to));
        double& size = graph.edges[kept - 1].size;
        if (graph.strict)
            size = edge.stated ? edge.size : size;
        else if (edge.size > 0)
            size = size > 0 ? size + edge.size : edge.size;
    }
    graph.edges.resize(kept);
    if (repeated.count() == 0) return;
    const Message what =
        graph.strict ? Message("; the graph is strict, the size stated last counts") : Message("; their sizes are added");
    draft.tellAssumed(repeated.line(Text("%1 %plural{edge is|edges are}1 written again"), what));
}

// What people read on the drawing.
std::vector<std::string> labelOf(const DotGraph& graph, std::uint32_t node) {
    for (const std::uint32_t label : {graph.nodes[node].label, graph.nodes[node].outerLabel}) {
        const std::string text = graph.labels.text(label);
        if (text.size() < 2) continue;
        std::vector<std::string> lines = dotLabel(std::string_view(text).substr(1), text[0] == '<', graph.names.text(node));
        if (!lines.empty()) return lines;
    }
    return {};
}

// "12", "p3", "node_7", "Node0x55d0": a program's number for a node, not a name.
bool isCode(std::string_view id) {
    if (id.starts_with("Node0x")) return true;
    std::size_t letters = 0;
    while (letters < id.size() && std::isalpha(static_cast<unsigned char>(id[letters])) != 0) ++letters;
    id.remove_prefix(std::min(letters, id.size()));
    if (id.starts_with("_")) id.remove_prefix(1);
    return letters <= 4 && isWhole(id);
}

// Snakemake and Nextflow number the nodes and say in the labels what they are: the rule or process, perhaps with more lines
// that tell tasks of one rule apart. Such labels are the names, unless one belongs to a node with a name of its own or repeats the id.
bool labelsName(const DotGraph& graph) {
    bool any = false;
    for (std::uint32_t n = 0; n < graph.nodes.size(); ++n) {
        const std::vector<std::string> label = labelOf(graph, n);
        if (label.empty()) continue;
        const std::string id = graph.names.text(n);
        if (!isCode(id) || label[0] == id) return false;
        any = true;
    }
    return any;
}

void addNodes(const DotGraph& graph, GraphWeights& weights, WorkloadDraft& draft) {
    CaseTally ends;
    const bool named = labelsName(graph);
    UniqueNames names;
    for (std::uint32_t n = 0; n < graph.nodes.size() && !draft.failed(); ++n) {
        const std::string name = graph.names.text(n);
        std::string kind = graph.categories.text(graph.nodes[n].category), shownName = name;
        if (name.empty()) return draft.fail("", Message("a node's id is empty"));
        if (named) {
            const std::vector<std::string> label = labelOf(graph, n);
            for (std::size_t line = 0; line < label.size(); ++line) shownName = line == 0 ? label[0] : shownName + (line == 1 ? " " : ", ") + label[line];
            if (kind.empty() && !label.empty()) kind = label[0];
            shownName = names.take(shownName);
        }
        DraftTask task;
        task.name = shownName;
        task.kind = kind;
        if (!std::isnan(graph.nodes[n].size)) task.work = graph.nodes[n].size;
        weights.applyTo(task, graph.nodes[n].weight);
        // Entry and exit cost nothing by definition; any other node without a cost is one of unknown work.
        if ((name == "root" || name == "end") && !task.work && !task.runtime) {
            task.work = 0;
            ends.add(name);
        }
        draft.addTask(task);
    }
    if (named) draft.tellRead(Message("the nodes' ids are mere numbers: their labels are the names"));
    if (ends.count() > 0) draft.tellRead(ends.line(Text("%1 entry %plural{or exit node costs|and exit nodes cost}1 nothing")));
}

void sizeEdgesByWeight(DotGraph& graph, GraphWeights& weights) {
    for (DotEdge& edge : graph.edges)
        if (const std::optional<double> bytes = weights.bytesOfEdge(edge.from, edge.to, edge.weight, !std::isnan(edge.size))) {
            edge.size = *bytes;
            edge.stated = edge.statesWeight;
        }
}

void addEdges(const DotGraph& graph, WorkloadDraft& draft) {
    CaseTally negative;
    for (const DotEdge& edge : graph.edges) {
        if (edge.size < 0) negative.add(graph.names.text(edge.from) + " -> " + graph.names.text(edge.to));
        if (edge.size > 0)
            draft.addEdge(edge.from, edge.to, edge.size);
        else
            draft.addEdge(edge.from, edge.to);
    }
    if (negative.count() > 0)
        draft.tellRead(negative.line(
            Text("%1 %plural{edge has a negative size: it carries|edges have negative sizes: they carry}1 nothing")));
}

bool looksLikeDot(std::string_view content) { return opensDot(content); }

Status importDot(std::string_view content, WorkloadDraft& draft) {
    const std::string_view charset = dotCharset(content);
    std::string decoded;
    if (!isPlainEncoding(charset)) {
        Result<std::string> text = decodeText(content, charset);
        if (!text) return failureAt(placeOf(content, static_cast<std::size_t>(charset.data() - content.data())), text.error().cause);
        decoded = std::move(*text);
        content = decoded;
    }
    Result<DotGraph> graph = parseDot(content, draft.limits());
    if (!graph) return graph.error();
    GraphWeights weights(draft);
    addNodes(*graph, weights, draft);
    if (draft.failed()) return Done{};
    sizeEdgesByWeight(*graph, weights);
    weights.tell();
    for (const std::string& key : graph->scheduleKeys) draft.ignoreKey(key);
    mergeRepeated(*graph, draft);
    addEdges(*graph, draft);
    if (graph->more) draft.tellDropped(Message("what follows the first graph is ignored"));
    return Done{};
}

}  // namespace

const WorkloadImporter kDotImporter{"DOT", looksLikeDot, byDraft<importDot>};

}  // namespace loom
