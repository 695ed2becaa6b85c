#include "core/model/cost/task_origins.h"

#include "core/model/cost/places.h"
#include "core/model/platform/edge_devices.h"

namespace loom {

namespace {

// A privacy rule that leaves a task one node does not pin it: the task still originates from its device.
NodeId statedPinOf(const TaskTerms& terms, const Platform& platform, const NodesByWord& named,
                   const std::vector<NodeTier>& tiers) {
    const std::vector<std::string>& words = terms.statedOn ? *terms.statedOn : terms.on;
    if (words.size() != 1) return NodeId::none();
    NodeId only = platform.find(words.front());
    if (only.valid()) return only;
    for (const NodeId node : named.of(words.front())) {
        if (!platform.computes(node)) continue;
        if (only.valid() || tiers[node.index()] != NodeTier::device) return NodeId::none();
        only = node;
    }
    return only;
}

}  // namespace

TaskOrigins::TaskOrigins(const TaskGraph& graph, const Platform& platform) : graph_(&graph) {
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) tiers_.push_back(locationOf(platform.node(NodeId(n))).tier);
    if (const EdgeDevices* devices = platform.edgeDevices())
        for (const EdgeDevice& device : devices->all()) tiers_[device.node.index()] = NodeTier::device;
    const NodesByWord named(platform);
    for (const TaskTerms& terms : graph.distinctTerms()) pins_.push_back(statedPinOf(terms, platform, named, tiers_));
    if (pins_.empty()) return;
    origins_.resize(graph.taskCount());
    for (const TaskId task : graph.topologicalOrder()) {
        NodeId found = pin(task);
        for (const TaskId parent : graph.predecessors(task))
            if (!found.valid() || (!isDevice(found) && isDevice(origin(parent)))) found = origin(parent);
        origins_[task.index()] = found;
    }
}

}  // namespace loom
