#include "core/features/jobs/schedule/queue_nodes.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <numeric>
#include <string>
#include <string_view>

#include "core/schedule/part_capacity.h"

namespace loom {

namespace {

// The unused nodes are spread evenly, so that all partitions lose the same share.
std::vector<NodeId> usableNodes(const Estimator& estimate, double share) {
    std::vector<NodeId> nodes;
    double seen = 0;
    for (const NodeId node : estimate.workers()) {
        if (estimate.platform().node(node).accelerators.empty()) {
            ++seen;
            if (std::floor(seen * (1 - share) + 1e-9) > std::floor((seen - 1) * (1 - share) + 1e-9)) continue;
        }
        nodes.push_back(node);
    }
    return nodes;
}

}  // namespace

QueueNodes::QueueNodes(const Estimator& estimate, double usable)
    : estimate_(&estimate),
      members_(estimate.graph().queueCount() + 2),
      poolOfPartition_(members_.size()),
      poolOfNode_(estimate.platform().nodeCount()) {
    std::map<std::string_view, std::uint32_t> queues;
    for (std::uint32_t queue = 1; queue + 1 < members_.size(); ++queue) queues[estimate.graph().queueName(queue)] = queue;
    std::vector<std::vector<NodeId>> nodes(members_.size());
    const std::vector<NodeId> open = usableNodes(estimate, usable);
    for (const NodeId node : open) {
        const auto join = [&](const std::string& name) {
            const auto queue = queues.find(name);
            if (queue == queues.end()) return;
            if (std::vector<NodeId>& list = nodes[queue->second]; list.empty() || list.back() != node) list.push_back(node);
        };
        join(estimate.platform().node(node).group);
        std::ranges::for_each(estimate.platform().node(node).labels, join);
    }
    for (std::size_t task = 0; task < estimate.graph().taskCount() && open.size() < estimate.workers().size(); ++task)
        if (nodes.back().empty() && nodes[estimate.graph().queue(TaskId(task))].empty()) nodes.back() = open;
    for (std::size_t queue = 1; queue < nodes.size(); ++queue) {
        if (nodes[queue].size() == estimate.workers().size()) nodes[queue].clear();
        if (!nodes[queue].empty()) members_[queue] = NodeSet(poolOfNode_.size());
        for (const NodeId node : nodes[queue]) members_[queue].set(node);
    }
    formPools(nodes);
    if (any()) byTask_.resize(estimate.graph().taskCount());
}

// Union-find over the partitions.
void QueueNodes::formPools(const std::vector<std::vector<NodeId>>& nodes) {
    std::vector<std::uint32_t> parent(nodes.size()), someOfNode(poolOfNode_.size());
    std::iota(parent.begin(), parent.end(), 0);
    const auto root = [&](std::uint32_t partition) {
        while (parent[partition] != partition) partition = parent[partition] = parent[parent[partition]];
        return partition;
    };
    for (std::uint32_t partition = 1; partition < nodes.size(); ++partition) {
        for (const NodeId node : nodes[partition]) {
            if (const std::uint32_t other = someOfNode[node.index()]; other != 0) parent[root(other)] = partition;
            someOfNode[node.index()] = partition;
        }
    }
    for (std::uint32_t partition = 1; partition < nodes.size(); ++partition) {
        if (nodes[partition].empty()) continue;
        std::uint32_t& pool = poolOfPartition_[root(partition)];
        if (pool == 0) pool = poolCount_++;
        poolOfPartition_[partition] = pool;
    }
    nodesOfPool_.assign(poolCount_, NodeSet(poolOfNode_.size()));
    for (std::size_t node = 0; node < poolOfNode_.size(); ++node) {
        poolOfNode_[node] = poolOfPartition_[someOfNode[node]];
        nodesOfPool_[poolOfNode_[node]].set(NodeId(node));
    }
}

void QueueNodes::admit(TaskId task) {
    std::uint32_t queue = estimate_->graph().queue(task);
    if (members_[queue].empty()) queue = static_cast<std::uint32_t>(members_.size() - 1);
    if (members_[queue].empty()) return;
    std::uint64_t room = 0;
    const std::uint32_t parts = estimate_->graph().terms(task).parts;
    for (const NodeId node : members_[queue]) {
        room += partsOnIdle(*estimate_, task, node);
        if (room >= parts) break;
    }
    if (room >= parts) byTask_[task.index()] = queue;
}

}  // namespace loom
