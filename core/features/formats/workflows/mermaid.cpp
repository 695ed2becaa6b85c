// A Mermaid flowchart as a task graph. A label's last line may state a task's time or work, and a link's label its bytes.
#include <cctype>
#include <map>
#include <set>

#include "core/base/ranges.h"
#include "core/base/trim.h"
#include "core/base/typed_text.h"
#include "core/base/units.h"
#include "core/features/formats/workflows/dot_lexer.h"
#include "core/features/formats/workflows/mermaid_chart.h"
#include "core/features/formats/workflows/workflow_formats.h"
#include "core/features/readers/workload_draft.h"
#include "core/io/text/recognise.h"

namespace loom {

namespace {

constexpr std::uint32_t kNoTask = UINT32_MAX;

// Nextflow's MermaidRenderer numbers its nodes. It draws processes as stadiums named v1, v2 …, and its first versions drew them
// as rectangles named p1, p2 …. The other nodes are channels and operators.
bool isProcessOfNextflow(const MermaidChart::Node& node) { return node.id.starts_with('p') ? node.isRectangle : node.isStadium; }

bool isOfNextflow(const MermaidChart& chart) {
    return ranges::any_of(chart.nodes, isProcessOfNextflow) &&
           ranges::all_of(chart.nodes,
                          [](const MermaidChart::Node& node) {
                              return node.isSubgraph || ((node.id.starts_with('v') || node.id.starts_with('p')) &&
                                                         isWhole(std::string_view(node.id).substr(1)));
                          }) &&
           ranges::any_of(chart.nodes, [](const MermaidChart::Node& node) {
               return lowerCase(node.label).starts_with("channel.") || (!node.label.empty() && trim(node.label).empty());
           });
}

// A number without a unit is no quantity here.
std::optional<double> quantityIn(std::string_view text, Dimension dimension) {
    text = withoutQuotes(trim(text));
    if (text.starts_with('(') && text.ends_with(')')) text = text.substr(1, text.size() - 2);
    if (text.starts_with('~')) text = trim(text.substr(1));
    if (text.empty() || std::isalpha(static_cast<unsigned char>(text.back())) == 0 ||
        std::isdigit(static_cast<unsigned char>(text.front())) == 0)
        return std::nullopt;
    const Result<double> value = parseQuantity(text, dimension);
    return value ? std::optional(*value) : std::nullopt;
}

std::uint32_t addTaskOf(const MermaidChart::Node& node, UniqueNames& names, WorkloadDraft& draft) {
    std::string label = node.label;
    std::erase(label, '`');
    std::vector<std::string> lines = dotLabel(label, label.find('>', label.find('<')) != std::string::npos, node.id);
    DraftTask task;
    if (const std::size_t open = lines.empty() ? 0 : lines.back().rfind(" ("); open != 0 && open != std::string::npos) {
        std::string last = lines.back().substr(open + 1);  // "Compile (5 min)"
        lines.back().resize(open);
        lines.push_back(std::move(last));
    }
    if (!lines.empty()) {
        task.runtime = quantityIn(lines.back(), Dimension::time);
        // "5m" is no work, and too ambiguous for a time.
        if (!task.runtime && lowerCase(lines.back()).find('f') != std::string::npos)
            task.work = quantityIn(lines.back(), Dimension::work);
        if (task.runtime || task.work) lines.pop_back();
    }
    std::string text;
    for (const std::string& line : lines) text += (text.empty() ? "" : " ") + line;
    const std::string name = names.take(trim(text).empty() ? node.id : std::string(trim(text)));
    task.name = name;
    return draft.addTask(task);
}

// A link of a subgraph stands for links of all its members.
std::vector<std::uint32_t> membersOf(const MermaidChart& chart, std::uint32_t node) {
    std::vector<std::uint32_t> open{node}, members;
    std::set<std::uint32_t> seen{node};
    while (!open.empty()) {
        const MermaidChart::Node& each = chart.nodes[open.back()];
        if (!each.isSubgraph) members.push_back(open.back());
        open.pop_back();
        for (const std::uint32_t member : each.members)
            if (seen.insert(member).second) open.push_back(member);
    }
    return members;
}

// By node, the bytes for each successor.
using Successors = std::vector<std::map<std::uint32_t, double>>;

Result<Successors> successorsIn(const MermaidChart& chart, bool tellsOfLabels, WorkloadDraft& draft) {
    constexpr std::size_t kMaxEdges = 2'000'000;
    Successors all(chart.nodes.size());
    CaseTally plain, ignored;
    std::size_t edges = 0;
    for (const MermaidChart::Link& link : chart.links) {
        const std::string name = chart.nodes[link.from].id + " -> " + chart.nodes[link.to].id;
        const std::optional<double> bytes = quantityIn(link.label, Dimension::bytes);
        if (!link.hasArrow) plain.add(name);
        if (!link.label.empty() && !bytes && tellsOfLabels) ignored.add(name);
        const std::vector<std::uint32_t> sources = membersOf(chart, link.from), targets = membersOf(chart, link.to);
        if ((edges += sources.size() * targets.size()) > kMaxEdges)
            return failure("the flowchart has more than %1 links", {kMaxEdges});
        for (const std::uint32_t from : sources)
            for (const std::uint32_t to : targets) all[from][to] += bytes.value_or(0);
    }
    if (plain.count() > 0)
        draft.tellAssumed(
            plain.line(Text("%1 %plural{link has no arrow and is|links have no arrow and are}1 read in the written order")));
    if (ignored.count() > 0)
        draft.tellDropped(ignored.line(Text("the text of %1 %plural{link is|links is}1 ignored"),
                                       Message("; only a size such as 50 MB is read, and every branch runs")));
    return all;
}

Status importMermaid(std::string_view content, WorkloadDraft& draft) {
    if (mermaidStatements(content).data() == nullptr) return failure("has no Mermaid flowchart");
    const Result<MermaidChart> chart = parseMermaid(content);
    if (!chart) return chart.error();
    const bool hasChannels = isOfNextflow(*chart);
    UniqueNames names;
    std::vector<std::uint32_t> tasks;
    for (const MermaidChart::Node& node : chart->nodes)
        tasks.push_back(node.isSubgraph || (hasChannels && !isProcessOfNextflow(node)) ? kNoTask : addTaskOf(node, names, draft));
    const Result<Successors> successors = successorsIn(*chart, !hasChannels, draft);
    if (!successors) return successors.error();
    for (std::size_t node = 0; node < tasks.size() && !draft.failed(); ++node) {
        if (tasks[node] == kNoTask) continue;
        std::map<std::uint32_t, double> reached = (*successors)[node];
        std::vector<std::uint32_t> open;
        open.reserve(reached.size());
        for (const auto& [next, bytes] : reached) open.push_back(next);
        for (std::size_t i = 0; i < open.size(); ++i) {
            if (tasks[open[i]] != kNoTask) continue;
            for (const auto& [next, bytes] : (*successors)[open[i]])
                if (reached.emplace(next, bytes).second) open.push_back(next);
        }
        for (const auto& [next, bytes] : reached)
            if (tasks[next] != kNoTask)
                bytes > 0 ? draft.addEdge(tasks[node], tasks[next], bytes) : draft.addEdge(tasks[node], tasks[next]);
    }
    if (hasChannels) draft.tellRead(Message("each process of Nextflow is one task, and its channels are dependencies"));
    if (chart->isFollowed) draft.tellDropped(Message("what follows the first graph is ignored"));
    return Done{};
}

bool looksLikeMermaid(std::string_view content) { return mermaidStatements(content).data() != nullptr; }

}  // namespace

const WorkloadImporter kMermaidImporter{"Mermaid flowchart", looksLikeMermaid, byDraft<importMermaid>};

}  // namespace loom
