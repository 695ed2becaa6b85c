#include "core/scenario/inline_form.h"

#include <algorithm>
#include <map>
#include <utility>

#include "core/model/graph/graph_builder.h"

namespace loom {

namespace {

InlineTask inlineTask(const TaskGraph& graph, TaskId task, const Platform* platform) {
    InlineTask out;
    out.id = std::string(graph.name(task));
    out.kind = std::string(graph.kindName(graph.kind(task)));
    out.work = graph.work(task);
    out.cores = graph.cores(task);
    out.memory = graph.memory(task);
    out.accelerator = std::string(graph.accelerator(task));
    out.firstItem = graph.firstItem(task);
    out.itemCount = graph.itemCount(task);
    if (graph.serialFraction(task) >= 0) out.serialFraction = graph.serialFraction(task);
    out.efficiency.assign(graph.efficiency(task).begin(), graph.efficiency(task).end());
    out.release = graph.release(task);
    out.priority = graph.priority(task);
    if (graph.termsNumber(task) != 0) out.terms = graph.terms(task).asStated();
    out.job = jobFactsOf(graph, task);
    if (platform == nullptr) return out;
    const auto runtimes = graph.runtimes(task);
    for (std::size_t n = 0; n < std::min(runtimes.size(), platform->nodeCount()); ++n)
        out.runtimes.emplace_back(platform->node(NodeId(n)).name, runtimes[n]);
    return out;
}

// An object an edge can carry: nameless, with a size, from one task to one other.
bool fitsAnEdge(const TaskGraph& graph, DataId data) {
    return graph.dataName(data).empty() && graph.dataBytes(data) > 0 && graph.producer(data).valid() &&
           graph.consumers(data).size() == 1;
}

std::pair<TaskId, TaskId> ends(const TaskGraph& graph, DataId data) { return {graph.producer(data), graph.consumers(data)[0]}; }

// The first object from which on all become edges. Objects of edges are numbered behind the files in the order of
// (producer, reader), so only a rising tail keeps its numbers.
std::size_t firstEdgeObject(const TaskGraph& graph, const Addition& piece) {
    const std::size_t end = piece.firstData.index() + piece.objects;
    std::size_t first = end;
    for (std::pair<TaskId, TaskId> later; first > piece.firstData.index() && fitsAnEdge(graph, DataId(first - 1)); --first) {
        const std::pair<TaskId, TaskId> own = ends(graph, DataId(first - 1));
        if (!piece.has(own.second) || (first != end && !(own < later))) break;
        later = own;
    }
    return first;
}

// Names that no other file has, for files without one or with that of an earlier file.
class FileNames {
public:
    explicit FileNames(const TaskGraph& graph) {
        for (std::size_t d = 0; d < graph.dataCount(); ++d)
            if (!graph.dataName(DataId(d)).empty()) taken_.emplace(graph.dataName(DataId(d)), DataId(d));
    }
    [[nodiscard]] std::string nameOf(const TaskGraph& graph, DataId data) const {
        std::string name(graph.dataName(data));
        if (!name.empty() && taken_.at(name) == data) return name;
        name += (name.empty() ? "d" : "#") + std::to_string(data.value);
        while (taken_.contains(name)) name += "'";
        return name;
    }

private:
    std::map<std::string_view, DataId> taken_;
};

std::string taskName(const TaskGraph& graph, TaskId task) { return task.valid() ? std::string(graph.name(task)) : std::string(); }

// What the piece needs of earlier ones.
void addEarlier(const TaskGraph& graph, const Addition& piece, const FileNames& names, InlineWorkload& out) {
    std::map<DataId, std::vector<std::string>> readers;
    for (TaskId task = piece.firstTask; piece.has(task); ++task.value) {
        for (const DataId data : graph.inputs(task))
            if (data < piece.firstData) readers[data].push_back(taskName(graph, task));
        const TaskSpan before = graph.predecessors(task);
        for (std::size_t i = 0; i < before.size(); ++i)
            if (!piece.has(before[i]) && graph.edgeData(graph.inEdges(task)[i]).empty())
                out.edges.push_back({taskName(graph, before[i]), taskName(graph, task), 0});
    }
    for (auto& [data, tasks] : readers) out.files.push_back({names.nameOf(graph, data), 0, {}, std::move(tasks)});
}

InlineWorkload inlinePiece(const TaskGraph& graph, const Addition& piece, const FileNames& names, const Platform* platform) {
    InlineWorkload out;
    out.slotScale = graph.slotScale();
    out.tasks.reserve(piece.tasks);
    for (TaskId task = piece.firstTask; piece.has(task); ++task.value) out.tasks.emplace_back(inlineTask(graph, task, platform)).release -= piece.at;
    const std::size_t firstEdge = firstEdgeObject(graph, piece);
    out.files.reserve(firstEdge - piece.firstData.index());
    out.edges.reserve(piece.firstData.index() + piece.objects - firstEdge);
    for (std::size_t d = piece.firstData.index(); d < firstEdge; ++d) {
        const DataId data(d);
        InlineFile file{names.nameOf(graph, data), graph.dataBytes(data), taskName(graph, graph.producer(data)), {}};
        for (const TaskId consumer : graph.consumers(data))
            if (piece.has(consumer)) file.consumers.emplace_back(graph.name(consumer));
        out.files.push_back(std::move(file));
    }
    for (std::size_t d = firstEdge; d < piece.firstData.index() + piece.objects; ++d) {
        const auto [from, to] = ends(graph, DataId(d));
        out.edges.push_back({taskName(graph, from), taskName(graph, to), graph.dataBytes(DataId(d))});
    }
    for (TaskId task = piece.firstTask; piece.has(task); ++task.value)
        for (const EdgeId edge : graph.outEdges(task))
            if (piece.has(graph.target(edge)) && graph.edgeData(edge).empty())
                out.edges.push_back({taskName(graph, task), taskName(graph, graph.target(edge)), 0});
    if (piece.firstTask != TaskId(0)) addEarlier(graph, piece, names, out);
    return out;
}

Addition firstPiece(std::size_t tasks, std::size_t objects, double at) {
    return {{}, TaskId(0), static_cast<std::uint32_t>(tasks), DataId(0), static_cast<std::uint32_t>(objects), at, {}};
}

void inlinePieces(const TaskGraph& graph, double submit, const Platform* platform, WorkloadSource& first, std::vector<AdditionSpec>& additions) {
    const FileNames names(graph);
    additions.resize(std::min(additions.size(), graph.additions().size()));  // a graph restored from records has none
    const std::span<const Addition> later = graph.additions().last(additions.size());
    const Addition known = later.empty() ? firstPiece(graph.taskCount(), graph.dataCount(), submit)
                                         : firstPiece(later[0].firstTask.index(), later[0].firstData.index(), submit);
    first = inlinePiece(graph, known, names, platform);
    for (std::size_t i = 0; i < later.size(); ++i) additions[i].workload = inlinePiece(graph, later[i], names, platform);
}

}  // namespace

InlineWorkload inlineWorkload(const TaskGraph& graph, const Platform* platform) {
    return inlinePiece(graph, firstPiece(graph.taskCount(), graph.dataCount(), 0), FileNames(graph), platform);
}

void inlineWorkloads(const Scenario& scenario, ScenarioFile& file) {
    const Platform* platform = scenario.platform.get();
    file.taskChanges = {};  // the graph has them
    file.workloads.resize(scenario.members.size());
    if (scenario.members.empty()) inlinePieces(*scenario.graph, 0, platform, file.workload, file.additions);
    for (std::size_t i = 0; i < scenario.members.size(); ++i) {
        WorkloadSpec& spec = file.workloads[i];
        inlinePieces(*scenario.members[i].graph, spec.submit, platform, spec.workload, spec.additions);
    }
}

void addInlineProfiles(const LinkInfo& link, const std::string& name, std::vector<InlineLinkProfiles>& out) {
    if (link.bandwidthProfile.empty() && link.latencyProfile.empty() && link.stateProfile.empty()) return;
    out.push_back({name, link.bandwidthProfile, link.latencyProfile, link.stateProfile});
}

std::vector<InlineNode> inlineNodes(const Platform& platform) {
    std::vector<InlineNode> nodes;
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) {
        const NodeInfo& node = platform.node(NodeId(i));
        // A node that was left out has no cores here; what leaves it out, missing routes, stands in the form, too.
        const std::uint32_t cores = NodeId(i) == platform.storage() ? node.cores : std::max(1u, node.cores);
        nodes.push_back(
            {node.name, node.speed, cores, node.memory, node.accelerators, node.group, NodeId(i) == platform.storage(),
             node.speedProfile, node.stateProfile, node.disks, node.labels, node.person, node.rates});
        for (AcceleratorInfo& device : nodes.back().accelerators) device.slotsPerDevice = 1;  // the workload decides it
    }
    return nodes;
}

InlinePlatform inlinePlatform(const Platform& platform) {
    InlinePlatform out;
    out.nodes = inlineNodes(platform);
    const std::size_t n = platform.nodeCount();
    std::vector<LinkId> path;
    if (n > 1) platform.route(NodeId(0), NodeId(1), path);
    out.star = platform.linkCount() == 2 * n && (n == 1 || path.size() == 2);
    for (std::size_t i = 0; out.star && i < n; ++i) {
        const LinkInfo& up = platform.link(LinkId(2 * i));
        out.bandwidth.push_back(up.bandwidth);
        out.latency.push_back(up.latency);
    }
    for (std::size_t pair = 0; !out.star && pair < n * n; ++pair) {
        const NodeId from(pair / n), to(pair % n);
        const PathCost cost = platform.pathCost(from, to);
        out.bandwidth.push_back(from == to || !cost.reachable ? 0 : cost.bandwidth);
        out.latency.push_back(from == to ? 0 : cost.latency);
    }
    if (out.star)
        for (std::size_t l = 0; l < platform.linkCount(); ++l)
            addInlineProfiles(platform.link(LinkId(l)), platform.link(LinkId(l)).name, out.profiles);
    for (std::size_t pair = 0; !out.star && pair < n * n; ++pair) {
        path.clear();
        const NodeId from(pair / n), to(pair % n);
        if (from != to && platform.route(from, to, path) && path.size() == 1)
            addInlineProfiles(platform.link(path[0]), platform.node(from).name + "-" + platform.node(to).name, out.profiles);
    }
    return out;
}

}  // namespace loom
