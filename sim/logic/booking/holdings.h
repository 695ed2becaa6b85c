// What the attempts of one graph hold on their nodes: lanes, memory, accelerators by what they ran last, and places beside no
// other task of their group (TaskTerms::apart).
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "core/base/time.h"
#include "core/model/graph/task_graph.h"
#include "core/model/platform/platform.h"
#include "core/schedule/scheduler.h"
#include "sim/logic/booking/bookings.h"

namespace loom {

// Joins the bookings. Refers to them, the graph and the platform, which must outlive it.
class Holdings {
public:
    Holdings(const TaskGraph& graph, const Platform& platform, Bookings& bookings);

    [[nodiscard]] OwnerId owner() const { return owner_; }
    // Whether every task takes one lane and has no terms.
    [[nodiscard]] bool isLight() const { return light_; }
    // Whether anything other than lanes can run out on the node.
    [[nodiscard]] bool limited(NodeId node) const { return limited_ && (!apart_.empty() || bookings_->stock(node).limited); }
    [[nodiscard]] bool anyLimited() const { return limited_; }
    // Returns lanesOfPart() as a function of the node, which needs no further look at the graph.
    [[nodiscard]] auto lanesOfParts(TaskId task) const {
        return [this, wholeNodes = graph_->terms(task).wholeNodes, cores = graph_->cores(task)](NodeId node) {
            return wholeNodes ? bookings_->laneCount(node) : cores;
        };
    }
    [[nodiscard]] std::uint32_t lanesOfPart(TaskId task, NodeId node) const { return light_ ? 1 : lanesOfParts(task)(node); }
    // Calls act(node, parts) for every node of the allocation.
    template <class Act>
    void forEachNode(TaskId task, Slots taskSlots, Act act) const {
        for (std::size_t i = 0; i < taskSlots.size();) {
            const NodeId node = taskSlots[i].node;
            std::uint32_t lanes = 0;
            for (; i < taskSlots.size() && taskSlots[i].node == node; ++i) lanes += taskSlots[i].lanes;
            act(node, lanes / lanesOfPart(task, node));
        }
    }
    // What the node has free now. The spans are valid until that changes.
    [[nodiscard]] NodeView viewOf(NodeId node) const;
    // What all would have free if this graph were alone. Only where the bookings are shared.
    [[nodiscard]] std::vector<NodeView> nodesWithoutOthers() const;

    void takeLanes(TaskId task, Slots taskSlots) {
        for (const LaneRun& run : taskSlots) bookings_->take(owner_, task, run);
    }
    void giveLanes(Slots taskSlots) {
        for (const LaneRun& run : taskSlots) bookings_->give(owner_, run);
    }

    // How many parts of the task fit on the node, ignoring lanes.
    [[nodiscard]] std::uint32_t room(TaskId task, NodeId node) const;
    [[nodiscard]] bool isBesideAnother(TaskId task, NodeId node) const;
    [[nodiscard]] bool fits(TaskId task, Slots taskSlots) const { return !limited_ || fitsLimited(task, taskSlots); }
    void reserve(TaskId task, Slots taskSlots) {
        if (limited_) reserveLimited(task, taskSlots);
    }
    // `ran`: the task has been set up on its devices.
    void release(TaskId task, Slots taskSlots, bool ran) {
        if (limited_) releaseLimited(task, taskSlots, ran);
    }
    // A reserved attempt begins: how long its devices must be set up for this kind of task.
    [[nodiscard]] Time setUp(TaskId task, Slots taskSlots) { return limited_ ? setUpDevices(task, taskSlots) : Time::zero(); }

private:
    [[nodiscard]] std::optional<std::size_t> deviceOf(TaskId task, NodeId node) const;
    [[nodiscard]] std::string_view apartOf(TaskId task) const;
    [[nodiscard]] bool fitsLimited(TaskId task, Slots taskSlots) const;
    void take(Bookings::Stock& stock, TaskId task, NodeId node, std::uint32_t parts) const;
    void give(Bookings::Stock& stock, TaskId task, NodeId node, std::uint32_t parts) const;
    void reserveLimited(TaskId task, Slots taskSlots);
    void releaseLimited(TaskId task, Slots taskSlots, bool ran);
    [[nodiscard]] Time setUpDevices(TaskId task, Slots taskSlots);

    const TaskGraph* graph_;
    const Platform* platform_;
    Bookings* bookings_;
    OwnerId owner_;
    bool light_;
    bool limited_ = false;                              // some node has limited memory or devices
    std::vector<Bookings::Stock> own_;                  // by node, where the bookings are shared: what this graph leaves
    std::vector<std::vector<std::string_view>> apart_;  // by node: the groups of the tasks there; empty where no task has one
};

}  // namespace loom
