#include "core/scenario/fold_cores.h"

#include <algorithm>
#include <utility>

#include "core/graph/graph_builder.h"

namespace loom {

namespace {

constexpr const char* kAnyNodeHas = "any node has; ";

// One core a part; memory is that of all cores together.
void takeOneByOne(TaskAttributes& task, std::uint32_t cores) {
    task.terms.parts = std::min(task.cores, cores);
    task.memory /= task.cores;
    task.cores = 1;
}

std::string foldedWarning(std::size_t folded, bool spansNodes) {
    return std::to_string(folded) + (folded == 1 ? " task asks" : " tasks ask") + " for more cores than " +
           (spansNodes ? "there are; " : kAnyNodeHas) + (folded == 1 ? "it takes" : "each takes") +
           (spansNodes ? " all of them" : " a whole node") + " for the recorded time";
}

}  // namespace

bool tellsOfNarrowNodes(const std::string& warning) { return warning.find(kAnyNodeHas) != std::string::npos; }

std::uint32_t widestNode(const Platform& platform) {
    std::uint32_t cores = 0;
    for (std::size_t i = 0; i < platform.nodeCount(); ++i) cores = std::max(cores, platform.node(NodeId(i)).cores);
    return cores;
}

std::shared_ptr<const TaskGraph> foldCores(const TaskGraph& graph, const Platform& platform, bool spansNodes,
                                           std::vector<std::string>& warnings) {
    const std::uint32_t widest = widestNode(platform);
    const std::uint32_t most = spansNodes ? platform.totalCores() : widest;
    std::size_t wide = 0, folded = 0;
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        wide += graph.cores(TaskId(i)) > widest ? 1 : 0;
        folded += graph.cores(TaskId(i)) > most ? 1 : 0;
    }
    if (wide == 0) return nullptr;

    GraphBuilder builder;
    builder.reserve(graph.taskCount(), graph.edgeCount());
    for (std::size_t i = 0; i < graph.taskCount(); ++i) {
        TaskAttributes attributes = attributesOf(graph, TaskId(i));
        if (spansNodes && attributes.cores > widest)
            takeOneByOne(attributes, most);
        else
            attributes.cores = std::min(attributes.cores, widest);
        builder.addTask(attributes);
    }
    for (std::size_t i = 0; i < graph.dataCount(); ++i) {
        const DataId data(i);
        const DataId copy = builder.addData(std::string(graph.dataName(data)), graph.dataBytes(data), graph.producer(data));
        for (TaskId consumer : graph.consumers(data)) builder.addInput(consumer, copy);
    }
    for (std::size_t i = 0; i < graph.edgeCount(); ++i)
        if (graph.edgeData(EdgeId(i)).empty()) builder.addEdge(graph.source(EdgeId(i)), graph.target(EdgeId(i)));
    Result<TaskGraph> built = builder.build();
    if (!built) return nullptr;  // the same structure was built before; were it refused, the checks that follow say so
    if (folded > 0) warnings.push_back(foldedWarning(folded, spansNodes));
    return std::make_shared<const TaskGraph>(std::move(*built));
}

}  // namespace loom
