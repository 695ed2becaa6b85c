// Where tasks would rather run, and ready tasks kept by that.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/schedule/scheduler.h"
#include "core/schedule/online/width_queue.h"

namespace loom {

// How near a task's data is, best first. A task without preference may run anywhere at once.
enum class Locality : std::uint8_t { node, noPreference, rack, any };

// The workers that hold at least `share` (0 to 1) of the task's input bytes; empty when none does, or all do.
std::vector<NodeId> preferredNodes(const View& view, TaskId task, double share);
// The workers that hold most of the task's input bytes; empty when nobody holds any, or all hold as much.
std::vector<NodeId> nearestNodes(const View& view, TaskId task);

// Tasks that wait for a node, by the nodes and racks (NodeInfo::group) they prefer. O(log n) a task and list.
class PendingTasks {
public:
    struct Found {
        TaskId task;  // none(): there is none
        Locality locality = Locality::any;
    };

    // The platform must outlive it.
    explicit PendingTasks(const Platform& platform);

    // `order` decides among tasks of one locality, smallest first, ties to the lowest index. The task takes `cores`.
    // For `smallest`, see WidthQueue::Entry.
    void add(TaskId task, std::int64_t order, CoreWidth cores, std::vector<NodeId> preferred, TaskId smallest = TaskId::none());
    void remove(TaskId task);
    [[nodiscard]] bool empty() const { return all_.empty(); }
    // A task waits that prefers a node, has no preference, prefers a rack, or at all.
    [[nodiscard]] bool anyAt(Locality locality) const;
    // The nearest task for the node that is no farther than `farthest`, takes no more than `free` cores and that fits(task).
    [[nodiscard]] Found first(NodeId node, Locality farthest, CoreWidth free, const WidthQueue::Test& fits) const {
        const TaskId local = byNode_[node.index()].first(free, fits);
        if (local.valid()) return {local, Locality::node};
        if (farthest == Locality::node) return {};
        const TaskId anywhere = free_.first(free, fits);
        if (anywhere.valid() || farthest == Locality::noPreference) return {anywhere, Locality::noPreference};
        const std::size_t rack = rackOf_[node.index()];
        const TaskId near = rack == kNoRack ? TaskId::none() : byRack_[rack].first(free, fits);
        if (near.valid() || farthest == Locality::rack) return {near, Locality::rack};
        return {all_.first(free, fits), Locality::any};
    }

    // The first of all tasks that takes no more than `free` cores and fits(task), wherever its data is; none() if there is none.
    [[nodiscard]] TaskId oldest(CoreWidth free, const WidthQueue::Test& fits) const {
        return all_.first(free, fits);
    }

private:
    struct Row {
        WidthQueue::Entry entry;
        CoreWidth cores;
        std::vector<NodeId> preferred;
    };
    // Calls visit(list) for every list the task stands in.
    template <class Visit>
    void inLists(const Row& row, Visit visit);

    static constexpr std::size_t kNoRack = ~std::size_t{0};
    std::vector<std::size_t> rackOf_;  // by node
    std::vector<WidthQueue> byNode_;
    std::vector<WidthQueue> byRack_;
    WidthQueue free_, all_;
    std::map<TaskId, Row> rows_;
    std::size_t preferNode_ = 0, preferRack_ = 0;  // tasks
};

// How long a queue has gone without a local start: first rack-local tasks may start, then any (delay scheduling).
class LocalityWait {
public:
    LocalityWait(Time forRack, Time forAny) : forRack_(forRack), forAny_(forAny) {}

    void passed(Time now) {
        if (since_.isNever()) since_ = now;
    }
    void startedLocally() { since_ = Time::never(); }
    // What may start at `now`, if it has been passed over by then.
    [[nodiscard]] Locality farthest(Time now) const;
    // When the answer changes next; never() when it does not.
    [[nodiscard]] Time next(Time now) const;

private:
    Time forRack_, forAny_;  // after the first pass, and after that
    Time since_ = Time::never();
};

}  // namespace loom
