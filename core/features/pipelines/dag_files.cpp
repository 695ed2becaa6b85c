// The dependencies of Airflow's tasks and of Nextflow's processes, from the graphs that these tools export.
#include <algorithm>

#include "core/base/trim.h"
#include "core/features/formats/workflows/dot_parser.h"
#include "core/features/pipelines/pipeline_files.h"
#include "core/features/readers/document_tree.h"
#include "core/io/text/lines.h"

namespace loom {

namespace {

// Airflow names tasks by the ids of nodes, and Nextflow names processes by their labels.
Result<StepGraph> stepsOfDot(std::string_view content, bool namesByLabel, const ImportLimits& limits) {
    const Result<DotGraph> dot = parseDot(content, limits);
    if (!dot) return dot.error();
    StepGraph graph;
    for (std::uint32_t node = 0; node < dot->nodes.size(); ++node) {
        const std::string label = dot->labels.text(dot->nodes[node].label);
        graph.nameTasks(graph.step(dot->names.view(node)),
                        namesByLabel && !label.empty() ? label.substr(1) : dot->names.text(node));
    }
    for (const DotEdge& edge : dot->edges) graph.addParent(edge.to, edge.from);
    return graph;
}

// The output of `airflow dags show`, or the answer to /dags/ID/tasks of the REST API.
Result<StepGraph> readAirflowDag(const std::string&, std::string_view content, WorkloadDraft& draft) {
    // The command prints its log before the graph.
    if (const std::size_t begin = content.find("digraph "); begin != std::string_view::npos && !trim(content).starts_with('{'))
        return stepsOfDot(content.substr(begin), false, draft.limits());
    const Result<DocumentTree> tree = DocumentTree::read(content, draft.limits());
    if (!tree) return tree.error();
    const TreeValue tasks = tree->firstDocument()["tasks"];
    if (!tasks.isList()) return failure("is neither the output of 'airflow dags show' nor the tasks of a DAG from the REST API");
    StepGraph graph;
    for (const TreeValue& task : tasks.items()) {
        const std::uint32_t step = graph.step(task["task_id"].text());
        graph.nameTasks(step, std::string(task["task_id"].text()));
        for (const TreeValue& child : task["downstream_task_ids"].items()) graph.addParent(graph.step(child.text()), step);
    }
    return graph;
}

// The text between `open` and the next `close`; empty without them.
std::string_view enclosedBy(std::string_view line, std::string_view open, std::string_view close) {
    const std::size_t begin = line.find(open),
                      end = begin == std::string_view::npos ? begin : line.find(close, begin + open.size());
    return end == std::string_view::npos ? std::string_view() : line.substr(begin + open.size(), end - begin - open.size());
}

// One statement of Nextflow's MermaidRenderer. Since 23.10 a process has a short name within the subgraphs of its workflows, and
// since 25.04 a subgraph is called "OUTER:INNER [INNER]".
void readMermaidLine(std::string_view line, std::vector<std::string>& workflows, StepGraph& graph) {
    const auto unquoted = [](std::string_view text) {
        return std::string(text.starts_with('"') ? enclosedBy(text, "\"", "\"") : text);
    };
    const std::string outer = workflows.empty() ? "" : workflows.back();
    const std::string_view id = line.substr(0, line.find_first_of(" [("));
    if (id == "subgraph") {
        const std::string name = unquoted(trim(line.substr(id.size())));
        const std::size_t bracket = name.find(" [");
        workflows.push_back(trim(name).empty()             ? outer
                            : bracket != std::string::npos ? name.substr(0, bracket) + ":"
                                                           : outer + name + ":");
    } else if (line == "end" && !workflows.empty()) {
        workflows.pop_back();
    } else if (line.substr(id.size()).starts_with(" -->")) {
        const std::uint32_t parent = graph.step(id);
        graph.addParent(graph.step(line.substr(line.find_last_of(" |") + 1)), parent);
    } else if (const std::string_view label = line.substr(id.size());
               label.starts_with("([") || (label.starts_with('[') && !label.starts_with("[\""))) {
        graph.nameTasks(graph.step(id), outer + unquoted(enclosedBy(label, "[", "]")));
    }
}

// What -with-dag writes: DOT, Mermaid, or a page with Mermaid or, before 23.10, with the elements of Cytoscape.
Result<StepGraph> readNextflowDag(const std::string&, std::string_view content, WorkloadDraft& draft) {
    if (opensDot(content)) return stepsOfDot(content, true, draft.limits());
    StepGraph graph;
    std::vector<std::string> workflows;  // the prefix of each open subgraph
    bool isMermaid = false;
    Lines lines(content);
    for (std::string_view line; lines.next(line) && workflows.size() <= draft.limits().depth;) {
        line = trim(line);
        if (line.starts_with("flowchart ") || line.starts_with("</")) {
            isMermaid = line.starts_with('f');
        } else if (isMermaid) {
            readMermaidLine(line, workflows, graph);
        } else if (line.starts_with("{ data: { source: ")) {
            const std::uint32_t parent = graph.step(enclosedBy(line, "source: '", "'"));
            graph.addParent(graph.step(enclosedBy(line, "target: '", "'")), parent);
        } else if (line.starts_with("{ data: { id: ")) {
            graph.nameTasks(graph.step(enclosedBy(line, "id: '", "'")), std::string(enclosedBy(line, "label: '", "'")));
        }
    }
    if (graph.size() == 0) return failure("is no DAG of Nextflow; -with-dag writes one as .dot, .mmd or .html");
    return graph;
}

}  // namespace

const PipelineTool& airflow() {
    static const PipelineTool tool{{"*.dot", "*tasks.json"},
                                   readAirflowDag,
                                   Text("the output of 'airflow dags show DAG' beside it, as DAG.dot, would state them%hint{, or "
                                        "--assume dependencies=FILE}"),
                                   0};
    return tool;
}

// A trace rounds times of over a minute to seconds.
const PipelineTool& nextflow() {
    static const PipelineTool tool{{"*.dot", "*.mmd", "*dag*.html"},
                                   readNextflowDag,
                                   Text("the file of -with-dag beside it would state them%hint{, or --assume dependencies=FILE}"),
                                   1};
    return tool;
}

}  // namespace loom
