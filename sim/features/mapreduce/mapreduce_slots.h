// The map and reduce slots of the nodes, and when each node asks for tasks.
#pragma once

#include <array>
#include <cstdint>
#include <set>
#include <vector>

#include "core/features/mapreduce/mapreduce_plan.h"
#include "sim/features/systems/system_runtime.h"

namespace loom {

// A slot is free while its node is open and has the cores for it. The heartbeats of the nodes are spread evenly over their
// period. Its arguments must outlive it.
class MapReduceSlots {
public:
    MapReduceSlots(SystemRuntime& runtime, const MapReducePlan& plan);

    // Updates the node's slots. Returns whether it has opened or closed.
    bool refresh(NodeId node);
    // An attempt has begun (1) or ended (-1).
    void use(NodeId node, MapReduceSide side, int step);

    [[nodiscard]] bool isFree(NodeId node, MapReduceSide side) const { return nodes_[node.index()].free[side] > 0; }
    [[nodiscard]] const std::set<NodeId>& freeNodes(MapReduceSide side) const { return freeNodes_[side]; }
    [[nodiscard]] std::uint64_t free(MapReduceSide side) const { return free_[side]; }
    [[nodiscard]] bool isOpen(NodeId node) const { return nodes_[node.index()].open; }
    // Counts only nodes that have slots.
    [[nodiscard]] std::uint32_t openNodes() const { return openNodes_; }
    // How many maps and reduces the open nodes can run at once.
    [[nodiscard]] std::uint64_t openSlots() const { return openSlots_; }

    // The first heartbeat from `from` on of a node with a free slot; never() without one.
    [[nodiscard]] Time nextHeartbeat(MapReduceSide side, Time from) const;
    // The node whose heartbeat it is.
    [[nodiscard]] NodeId asksAt(Time time) const;

private:
    struct Row {
        std::array<std::uint32_t, 2> slots{}, used{}, free{};
        std::uint32_t together = 0;
        bool open = false;
    };

    SystemRuntime& runtime_;
    std::uint32_t cores_;        // per task
    std::int64_t period_, gap_;  // ns between two heartbeats of a node, and those of two nodes
    std::vector<Row> nodes_;
    std::array<std::set<NodeId>, 2> freeNodes_;
    std::array<std::uint64_t, 2> free_{};
    std::array<double, 2> running_{};
    std::uint32_t openNodes_ = 0;
    std::uint64_t openSlots_ = 0;
};

}  // namespace loom
