// Whose turn it is at the accelerators of every node, where a plan says so: the order of the plan, as in a lane. Else a task whose
// inputs come early would take the device before the one it was planned for, and all that was planned behind it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/model/cost/estimator.h"
#include "sim/logic/booking/lane_run.h"

namespace loom {

// Refers to the graph and the platform, which must outlive it. Tasks that ask for no device pass through everything.
class DeviceTurns {
public:
    DeviceTurns(const TaskGraph& graph, const Platform& platform) : graph_(&graph), platform_(&platform) {
        for (std::size_t n = 0; n < platform.nodeCount(); ++n) any_ = any_ || !platform.node(NodeId(n)).accelerators.empty();
    }

    // The task waits on its nodes from now on; `key` is its place in the plan.
    void enter(TaskId task, Slots taskSlots, std::uint64_t key) {
        if (!needsDevice(task)) return;
        for (const LaneRun& run : taskSlots) waiting_[deviceOf(task, run.node)].emplace(key, task);
    }
    // No task with a key below `key` waits for the devices that this one waits for.
    [[nodiscard]] bool isNext(TaskId task, Slots taskSlots, std::uint64_t key) const {
        const auto isFirst = [&](const LaneRun& run) { return waiting_.at(deviceOf(task, run.node)).begin()->first >= key; };
        return !needsDevice(task) || ranges::all_of(taskSlots, isFirst);
    }
    // The task has its devices, or waits for them no more. Calls next(task) for those whose turn it is then.
    template <class Next>
    void leave(TaskId task, Slots taskSlots, std::uint64_t key, Next next) {
        if (!needsDevice(task)) return;
        for (const LaneRun& run : taskSlots) {
            Queue& queue = waiting_[deviceOf(task, run.node)];
            if (queue.erase({key, task}) > 0 && !queue.empty()) next(queue.begin()->second);
        }
    }

private:
    using Device = std::pair<NodeId, std::size_t>;  // position in NodeInfo::accelerators
    using Queue = std::set<std::pair<std::uint64_t, TaskId>>;
    [[nodiscard]] bool needsDevice(TaskId task) const { return any_ && !graph_->accelerator(task).empty(); }
    [[nodiscard]] Device deviceOf(TaskId task, NodeId node) const {
        return {node, deviceFor(*graph_, *platform_, task, node).value_or(~std::size_t{0})};
    }

    const TaskGraph* graph_;
    const Platform* platform_;
    bool any_ = false;  // some node has devices
    std::map<Device, Queue> waiting_;
};

}  // namespace loom
