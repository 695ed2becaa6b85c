// Where the copies of a graph's objects are under a system, in memory or on disk, and what must run again to make lost ones.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/function.h"
#include "core/model/graph/task_graph.h"

namespace loom {

class SystemRuntime;

// Bookkeeping without policy. It records every change but add(), which a commit, a transfer's end or dataInitial has recorded. A
// change takes O(copies of the object). The runtime must outlive it.
class ObjectTable {
public:
    struct Copy {
        NodeId node;
        std::uint32_t place = 0;  // index in on(node)
        bool spilled = false;
    };

    explicit ObjectTable(SystemRuntime& runtime);

    // Oldest first. Valid until the object changes.
    [[nodiscard]] std::span<const Copy> copies(DataId data) const { return copies_[data.index()]; }
    [[nodiscard]] bool exists(DataId data) const { return !copies_[data.index()].empty(); }
    [[nodiscard]] bool has(DataId data, NodeId node) const { return find(data, node) != nullptr; }
    [[nodiscard]] bool isSpilled(DataId data, NodeId node) const;
    // In no particular order, but the same in every run. Valid until the node changes.
    [[nodiscard]] std::span<const DataId> on(NodeId node) const { return nodes_[node.index()].objects; }
    [[nodiscard]] double memoryBytes(NodeId node) const { return nodes_[node.index()].memory; }
    [[nodiscard]] double diskBytes(NodeId node) const { return nodes_[node.index()].disk; }

    // Adds a copy in the node's memory. Returns false, and changes nothing, if the node has one.
    bool add(DataId data, NodeId node);
    // These do nothing where the node has no copy, or has it there already.
    void spill(DataId data, NodeId node) { setSpilled(data, node, true); }
    void unspill(DataId data, NodeId node) { setSpilled(data, node, false); }
    void release(DataId data, NodeId node);  // given up on purpose
    void lose(DataId data, NodeId node);     // by a failure
    // Releases every copy.
    void release(DataId data);
    // Loses all copies on the node, or the spilled ones, and returns their objects in ascending order.
    std::vector<DataId> loseNode(NodeId node) { return loseAll(node, false); }
    std::vector<DataId> loseDisk(NodeId node) { return loseAll(node, true); }

    // The tasks that must run again so that `data`, which has no copy, has one: its maker, and the makers of what those read and
    // has no copy either. `reopen(task, needed)` is asked for each, readers before their makers and perhaps more than once. It
    // answers whether the task is taken up by this call, and so true at most once; false ends the walk there.
    void walkLineage(DataId data, const Function<bool(TaskId, DataId)>& reopen) const;

private:
    struct NodeRow {
        std::vector<DataId> objects;
        double memory = 0, disk = 0;  // B
        std::uint32_t spilled = 0;    // number of objects
    };

    [[nodiscard]] const Copy* find(DataId data, NodeId node) const;
    [[nodiscard]] std::vector<Copy>::iterator position(DataId data, NodeId node);
    void setSpilled(DataId data, NodeId node, bool spilled);
    void book(DataId data, const Copy& copy, int sign);
    bool erase(DataId data, NodeId node);
    std::vector<DataId> loseAll(NodeId node, bool onlySpilled);

    SystemRuntime& runtime_;
    std::vector<std::vector<Copy>> copies_;  // by object
    std::vector<NodeRow> nodes_;
};

}  // namespace loom
