// Who has which lanes, memory and accelerators of the nodes: one book for all that compute in a run, so that nothing is given away
// twice.
#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <vector>

#include "core/platform/platform.h"
#include "core/scenario/scenario.h"
#include "sim/coordinator/device_pool.h"
#include "sim/seam/lane_run.h"

namespace loom {

using OwnerId = std::uint32_t;  // one that takes and gives: a coordinator, a host of programs

class Bookings {
public:
    // What a node has left besides lanes.
    struct Stock {
        double freeMemory = 0;                   // B; infinite when not limited
        std::vector<std::uint32_t> freeDevices;  // by position in NodeInfo::accelerators
        std::vector<DevicePool> devices;         // the same, by what they ran last
        bool limited = false;                    // memory or devices can run out
    };

    explicit Bookings(const Platform& platform);

    // Everybody who takes something has a number of its own, from 0.
    OwnerId join();
    void share(GraphSharing sharing) { sharing_ = sharing; }
    void limit(OwnerId who, std::uint32_t most) { owners_[who].most = most; }
    // There is somebody else who takes and gives.
    [[nodiscard]] bool isShared() const { return owners_.size() > 1; }
    // How many lanes the owner may take now, whatever is free: none beyond an equal share while somebody with less waits for
    // some. Who has none may always take what one task needs.
    [[nodiscard]] std::uint32_t allowance(OwnerId who) const;
    // Whether the owner waits for lanes.
    void want(OwnerId who, bool more);

    [[nodiscard]] std::uint32_t laneCount(NodeId node) const { return offset_[node.index() + 1] - offset_[node.index()]; }
    [[nodiscard]] std::uint32_t freeLanes(NodeId node) const { return free_[node.index()]; }
    [[nodiscard]] bool isFree(const LaneRun& run) const {
        const std::uint32_t first = offset_[run.node.index()] + run.lane;
        for (std::uint32_t l = first; l < first + run.lanes; ++l)
            if (holders_[l].task.valid()) return false;
        return true;
    }
    // The lanes must be free.
    void take(OwnerId who, TaskId task, const LaneRun& run) {
        const std::uint32_t first = offset_[run.node.index()] + run.lane;
        for (std::uint32_t l = first; l < first + run.lanes; ++l) holders_[l] = Holder{task, who};
        free_[run.node.index()] -= run.lanes;
        if (isShared()) changeShared(who, run, true);
    }
    void give(OwnerId who, const LaneRun& run) {
        const std::uint32_t first = offset_[run.node.index()] + run.lane;
        for (std::uint32_t l = first; l < first + run.lanes; ++l) holders_[l] = Holder{};
        free_[run.node.index()] += run.lanes;
        if (isShared()) changeShared(who, run, false);
    }
    // Appends the lowest free lanes of a node that has as many, in runs.
    void findLowest(NodeId node, std::uint32_t lanes, std::vector<LaneRun>& out) const;
    // Appends the owner's tasks that have lanes of the node, each once.
    void append(OwnerId who, NodeId node, std::vector<TaskId>& tasks) const;

    [[nodiscard]] const Stock& stock(NodeId node) const { return stocks_[node.index()]; }
    [[nodiscard]] Stock& stock(NodeId node) { return stocks_[node.index()]; }

    // Others have taken or given something on the nodes that takeStirred() tells, each once, or may take no more than this one.
    [[nodiscard]] bool isStirred(OwnerId who) const { return owners_[who].stirred; }
    std::vector<NodeId> takeStirred(OwnerId who);

private:
    struct Holder {
        TaskId task;  // none(): free
        OwnerId who = 0;
    };
    struct Owner {
        std::uint32_t held = 0;  // lanes, where there are others
        std::uint32_t most = std::numeric_limits<std::uint32_t>::max();
        bool wants = true;       // until it has said that it does not
        bool stirred = false;
        std::vector<NodeId> changed;  // by others
        std::vector<bool> listed;     // by node
    };
    void changeShared(OwnerId who, const LaneRun& run, bool taken);

    std::vector<std::uint32_t> offset_;  // by node: its first lane
    std::vector<Holder> holders_;        // by lane
    std::vector<std::uint32_t> free_;    // by node
    std::vector<Stock> stocks_;          // by node
    std::vector<Owner> owners_;
    GraphSharing sharing_ = GraphSharing::order;
};

}  // namespace loom
