// What raylets know of each other under the scheduler `ray`, which keeps its accounts in an AssignmentBook.
#pragma once

#include <vector>

#include "core/schedule/online/assignment_book.h"
#include "core/features/schedulers/frameworks/ray_policy.h"

namespace loom {

class RayView {
public:
    // `period`: between updates; zero: everybody always knows.
    explicit RayView(Time period) : reports_(period) {}

    // At the beginning of an instant, before the book has changed in it, and at its end. True when raylets may know more of each other.
    bool look(const View& view);
    void remember(const AssignmentBook& book, const View& view);
    // The first update after `now`; zero where everybody always knows.
    [[nodiscard]] Time nextUpdate(Time now) const { return reports_.nextUpdate(now); }
    // The raylet `from` sends a task to `to`: until the next update it counts it there.
    void sent(NodeId from, NodeId to, TaskId task);

    // A node as the raylet `from` knows it; its own state is always known to it.
    [[nodiscard]] RaySeen seen(NodeId from, NodeId node, TaskId task, const AssignmentBook& book) const;

private:
    RayReports reports_;
    const View* view_ = nullptr;
    std::vector<RayUse> last_;  // by node: after the last instant
};

}  // namespace loom
