// Work stealing: Blumofe, Leiserson, J. ACM 46(5), 1999. Every node has a deque. A task that becomes ready is pushed to the
// bottom of the deque of the node that ran its last parent (of the parents the one placed last); tasks without parents are
// pushed to the lowest-numbered worker, where a program begins. A node with room takes from the bottom of its own deque;
// when that is empty it steals from the top of another's: of one drawn uniformly, or, with `locality`, of the one whose top
// task has most input bytes on the thief. With `half` it takes half of the victim's tasks, rounded up, into its own deque.
// What is stolen is under way for `latency`: nobody has it until it stands in the thief's deque, and the thief steals nothing
// more meanwhile. The deques are the scheduler's own books; tasks in them are placed nowhere yet. Left out: attempts that
// fail and are tried again later - a thief looks at every victim at once.
// O(p m) an instant in which p tasks are placed, plus the new ready tasks.
#include <algorithm>
#include <map>

#include "core/base/rng.h"
#include "core/schedule/online/online_scheduler.h"
#include "core/schedule/online/online_schedulers.h"
#include "core/schedule/online/ready_book.h"
#include "core/schedule/online/task_deque.h"

namespace loom {

namespace {

class WorkStealing final : public OnlineScheduler {
public:
    WorkStealing(bool half, bool locality, Time latency) : half_(half), locality_(locality), latency_(latency) {}

private:
    struct Loot {
        Time arrival;
        std::vector<TaskId> tasks;
    };

    void choose(const View& view) override {
        push(view);
        arrive(view.now);
        bool again = true;
        // A node that took one task goes to the back of the line: all take their first before one takes its second.
        while (again && idle().any()) {
            again = false;
            for (const NodeId node : view.estimate.workers()) again = (idle().has(node) && takeOne(view, node)) || again;
        }
        for (const auto& [thief, loot] : underWay_) wakeBy(loot.arrival);
    }
    // What was stolen long enough ago goes to the bottom of the thief's deque, its top first.
    void arrive(Time now) {
        for (auto at = underWay_.begin(); at != underWay_.end();) {
            if (at->second.arrival > now) {
                ++at;
                continue;
            }
            for (const TaskId task : at->second.tasks) pushBottom(at->first, task);
            at = underWay_.erase(at);
        }
    }

    // Tasks that became ready, or ready again, since the last time.
    void push(const View& view) {
        deques_.resize(view.nodes.size());
        placedAt_.resize(view.estimate.graph().taskCount(), 0);
        nodeOf_.resize(placedAt_.size());
        const auto add = [&](TaskId task) {
            pushBottom(homeOf(view, task), task);
            if (fitsAnyCore(view, task)) ++plain_;
            else demanding_.insert(idle().width(task), {0, task, idle().smallestLike(task)});
        };
        const auto drop = [&](TaskId task) {
            leave(view, task);
            for (TaskDeque& deque : deques_) deque.erase(task);
            for (auto& [thief, loot] : underWay_) std::erase(loot.tasks, task);
        };
        book_.sync(view, add, drop);
    }
    void pushBottom(NodeId node, TaskId task) { deques_[node.index()].pushBottom(task, idle().smallestLike(task)); }
    [[nodiscard]] static bool fitsAnyCore(const View& view, TaskId task) {
        return view.estimate.isPlain(task) && view.estimate.graph().distinctTerms().empty();
    }
    void leave(const View& view, TaskId task) {
        if (fitsAnyCore(view, task)) --plain_;
        else demanding_.erase({0, task, idle().smallestLike(task)});
    }
    [[nodiscard]] NodeId homeOf(const View& view, TaskId task) const {
        NodeId home = view.estimate.workers().front();
        std::uint64_t last = 0;
        for (const TaskId parent : view.estimate.graph().predecessors(task)) {
            if (placedAt_[parent.index()] <= last) continue;
            last = placedAt_[parent.index()];
            home = nodeOf_[parent.index()];
        }
        return home;
    }
    bool takeOne(const View& view, NodeId node) {
        const auto fits = [&](TaskId task) { return idle().fits(task, node); };
        if (plain_ == 0 && !demanding_.first(idle().widest(node), fits).valid()) return false;
        TaskDeque& own = deques_[node.index()];
        if (const TaskId task = own.bottom(fits); task.valid()) {
            own.erase(task);
            start(view, task, node, Text("the node takes the task at the bottom of its own deque"));
            return true;
        }
        if (underWay_.contains(node)) return false;
        const NodeId victim = victimOf(view, node);
        if (!victim.valid()) return false;
        const TaskId task = steal(victim, node);
        if (latency_ > Time::zero()) {
            Loot& loot = underWay_[node];
            loot.arrival = view.now + latency_;
            loot.tasks.push_back(task);
            return false;
        }
        start(view, task, node,
              locality_ ? Text("the node steals from the deque whose top task has the most local bytes")
                        : Text("the node steals the top task of a random deque"));
        return true;
    }
    // A deque with a task at the top that fits the thief; none() if there is none.
    NodeId victimOf(const View& view, NodeId thief) {
        std::vector<NodeId> victims;
        for (const NodeId node : view.estimate.workers())
            if (node != thief && deques_[node.index()].size() > 0 && topFor(node, thief).valid()) victims.push_back(node);
        if (victims.empty()) return {};
        if (!locality_) return victims[RandomStream(view.seed, Purpose::scheduler, step()).below(victims.size())];
        NodeId best;
        double most = -1;
        for (const NodeId node : victims) {
            const double bytes = localBytes(view, topFor(node, thief), thief);
            if (bytes <= most) continue;
            most = bytes;
            best = node;
        }
        return best;
    }
    TaskId topFor(NodeId victim, NodeId thief) {
        return deques_[victim.index()].top([&](TaskId task) { return idle().fits(task, thief); });
    }
    // Takes the victim's top task out, and with `half` moves the next ones to the thief's deque, top first. In time they go
    // with the first.
    TaskId steal(NodeId victim, NodeId thief) {
        TaskDeque& from = deques_[victim.index()];
        const std::size_t share = (from.size() + 1) / 2;
        const TaskId task = topFor(victim, thief);
        from.erase(task);
        for (std::size_t i = 1; half_ && i < share; ++i) {
            const TaskId next = from.top([](TaskId) { return true; });
            if (latency_ > Time::zero()) underWay_[thief].tasks.push_back(next);
            else pushBottom(thief, next);
            from.erase(next);
        }
        return task;
    }
    void start(const View& view, TaskId task, NodeId node, Text rule) {
        place(task, node, 0, rule, kLocalBytesScore, [&](const Candidate& c) { return -localBytes(view, task, c.node); });
        book_.taken(task);
        leave(view, task);
        placedAt_[task.index()] = step();
        nodeOf_[task.index()] = node;
    }

    bool half_;
    bool locality_;
    Time latency_;
    ReadyBook book_;
    std::size_t plain_ = 0;                   // ready tasks that fit any free core
    WidthQueue demanding_;                    // the other ready tasks: no deque is searched when nothing fits
    std::map<NodeId, Loot> underWay_;         // by thief
    std::vector<TaskDeque> deques_;           // by node
    std::vector<std::uint64_t> placedAt_;     // by task: number of the decision, from 1; 0 = not placed
    std::vector<NodeId> nodeOf_;              // by task
};

}  // namespace

SchedulerPtr makeWorkStealing(bool half, bool locality, Time latency) {
    return std::make_unique<WorkStealing>(half, locality, latency);
}

}  // namespace loom
