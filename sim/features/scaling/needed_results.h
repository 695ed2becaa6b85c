// Which nodes have made results that some task has yet to begin with.
#pragma once

#include <cstdint>
#include <vector>

#include "core/model/graph/task_graph.h"
#include "core/model/platform/node_set.h"

namespace loom {

// It adds the nodes whose results change to `changed`, which must outlive it, as must the graph.
class NeededResults {
public:
    NeededResults(const TaskGraph& graph, std::size_t nodes, NodeSet& changed);

    void committed(TaskId task, NodeId node);
    void begun(TaskId task) { setFed(task, true); }
    void retried(TaskId task) { setFed(task, false); }
    void nodeDown(NodeId node) { change(node) = {.life = nodes_[node.index()].life + 1}; }
    // What a system keeps there beside the objects of the graph, such as shuffle files and cached partitions.
    void keep(NodeId node, double bytes) { change(node).kept = bytes; }

    [[nodiscard]] bool anyOn(NodeId node) const { return nodes_[node.index()].objects > 0 || nodes_[node.index()].kept > 0; }
    [[nodiscard]] double bytesOn(NodeId node) const {
        const Node& row = nodes_[node.index()];
        return (row.objects > 0 ? row.bytes : 0) + row.kept;
    }

private:
    struct Object {
        std::uint32_t readers = 0;  // readers that have not begun
        NodeId node;                // the node that made it
        std::uint32_t life = 0;     // the node's incarnation at that time
    };
    struct Node {
        std::uint32_t life = 0;
        std::int64_t objects = 0;
        double bytes = 0, kept = 0;
    };
    Node& change(NodeId node) {
        changed_->set(node);
        return nodes_[node.index()];
    }
    void setFed(TaskId task, bool fed);
    // Adds the object to its node, or takes it away, if it is there and needed.
    void count(DataId data, int sign);

    const TaskGraph* graph_;
    NodeSet* changed_;
    std::vector<Object> objects_;
    std::vector<Node> nodes_;
    std::vector<bool> fed_;  // by task
};

}  // namespace loom
