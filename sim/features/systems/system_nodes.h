// The true state of each node under a system, and how much of it the driver has been told.
#pragma once

#include <cassert>
#include <cstdint>
#include <utility>
#include <vector>

#include "sim/logic/booking/bookings.h"
#include "sim/loop/event.h"

namespace loom {

// The bookings must outlive the object.
class SystemNodes {
public:
    SystemNodes(std::size_t count, Bookings& bookings) : bookings_(bookings), rows_(count) {}

    // Whether the node takes new work: it is up, responds, and is neither cordoned nor lost.
    [[nodiscard]] bool isOpen(NodeId node) const {
        return bookings_.isUp(node) && !row(node).lost && !row(node).paused && !row(node).crashed;
    }
    // Whether the driver has been told nodeLost(), and not yet nodeJoined().
    [[nodiscard]] bool isLost(NodeId node) const { return row(node).lost; }
    // Whether the node has crashed or was taken away. Its flows break, but the driver may not act on that until it is told.
    [[nodiscard]] bool isDown(NodeId node) const { return !bookings_.isAlive(node); }
    [[nodiscard]] bool isSilent(NodeId node) const { return isDown(node) || row(node).paused; }
    // Whether the autoscaler has released the node, or has not asked for it yet.
    [[nodiscard]] bool isGivenBack(NodeId node) const { return isDown(node) && row(node).reason == Reason::scaledIn; }
    // Whether the node is down for good.
    [[nodiscard]] bool isGone(NodeId node) const { return row(node).gone; }
    [[nodiscard]] bool hasUnreportedCrash(NodeId node) const { return row(node).crashed; }
    [[nodiscard]] bool hasCrashed(NodeId node) const { return isDown(node) || row(node).crashed; }
    [[nodiscard]] Reason crashReason(NodeId node) const { return row(node).reason; }
    // Whether the node is up, but has notice or is being drained, so that nothing may begin there.
    [[nodiscard]] bool isCordoned(NodeId node) const { return bookings_.isAlive(node) && !bookings_.isUp(node); }
    [[nodiscard]] std::uint32_t freeCores(NodeId node) const { return isOpen(node) ? bookings_.freeLanes(node) : 0; }
    // How often the node's first disk has been lost.
    [[nodiscard]] std::uint32_t diskLosses(NodeId node) const { return row(node).diskLosses; }
    [[nodiscard]] double speed(NodeId node) const { return row(node).speed; }
    // These count the changes of state and of speed, over all nodes.
    [[nodiscard]] std::uint64_t changes() const { return changes_; }
    [[nodiscard]] std::uint64_t speedChanges() const { return speedChanges_; }

    void hear(const NodeChanged& change) {
        using What = NodeChanged::What;
        Row& node = rows_[change.node.index()];
        ++changes_;
        if (change.what == What::disk && !change.up && change.disk == 0) ++node.diskLosses;
        if (change.what == What::life || change.what == What::gone) node.gone = !change.up && change.forGood;
        if (change.what == What::life || change.what == What::cordon)
            bookings_.setUp(change.node, change.up, change.reason, change.what == What::cordon);
        if (change.what == What::pause) node.paused = !change.up;
        if (change.what != What::life || change.up) return;
        node.crashed = true;
        node.reason = change.reason;
    }
    void hear(const NodeSpeedChanged& change) {
        rows_[change.node.index()].speed = change.factor;
        ++speedChanges_;
    }
    // These two return whether that is news for the driver.
    bool markLost(NodeId node) {
        rows_[node.index()].crashed = false;
        if (std::exchange(rows_[node.index()].lost, true)) return false;
        ++changes_;
        return true;
    }
    bool markJoined(NodeId node) {
        assert(!isSilent(node));
        return std::exchange(rows_[node.index()].lost, false);
    }

private:
    struct Row {
        bool lost = false, paused = false, gone = false;
        bool crashed = false;  // since the driver was last told
        Reason reason = Reason::none;
        std::uint32_t diskLosses = 0;
        double speed = 1;
    };
    [[nodiscard]] const Row& row(NodeId node) const { return rows_[node.index()]; }

    Bookings& bookings_;
    std::vector<Row> rows_;
    std::uint64_t changes_ = 0, speedChanges_ = 0;
};

}  // namespace loom
