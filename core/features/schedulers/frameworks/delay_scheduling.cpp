// Delay scheduling: Zaharia, Borthakur, Sen Sarma, Elmeleegy, Shenker, Stoica, EuroSys 2010. An idle node takes the first ready
// task whose data is on it. If there is none it has to pass: up to `skips` times in a row over all nodes, as in the paper's
// section 3.4, or, where a `wait` is given, for so long since the first pass; after that the first task of the queue runs
// wherever there is room. A local start sets count and clock back. A task is local where most of its input bytes were when it
// became ready; one whose inputs were on no node is local everywhere, behind those that are local on the node. A chance to
// start is an idle node at an instant in which something changed. Counting passes never stops the run: if nothing else is going
// on, the task starts.
// Left out: a second wait for the rack (see hadoop and spark). O(m + p log n) an instant in which p tasks are placed.
#include <optional>

#include "core/features/schedulers/frameworks/locality.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/online/online_scheduler.h"
#include "core/schedule/online/ready_book.h"

namespace loom {

namespace {

class DelayScheduling final : public OnlineScheduler {
public:
    DelayScheduling(std::uint64_t skips, std::optional<Time> wait) : skips_(skips) {
        if (wait) wait_.emplace(*wait, Time::zero());
    }

private:
    void choose(const View& view) override {
        if (!pending_) pending_.emplace(view.estimate.platform());
        ready_.sync(
            view,
            [&](TaskId task) { pending_->add(task, next_++, idle().width(task), nearestNodes(view, task), idle().smallestLike(task)); },
            [&](TaskId task) { pending_->remove(task); });
        const bool still = isStill(view);
        bool any = false;
        for (const NodeId node : view.estimate.workers()) any = takeLocal(view, node) || any;
        for (const NodeId node : view.estimate.workers()) {
            const auto fits = [&](TaskId task) { return idle().fits(task, node); };
            while (idle().has(node)) {
                const TaskId task = pending_->oldest(idle().widest(node), fits);
                if (!task.valid() || passes(view, any || !still)) break;
                start(view, task, node,
                      Text("the node has waited long enough for a local task, and takes the first in the queue"));
                any = true;
            }
        }
    }
    [[nodiscard]] bool passes(const View& view, bool goesOn) {
        if (wait_) {
            wait_->passed(view.now);
            wakeBy(wait_->next(view.now));
            return wait_->farthest(view.now) != Locality::any;
        }
        if (skipped_ >= skips_ || !goesOn) return false;
        ++skipped_;
        return true;
    }
    // Starts every local task the node has room for.
    bool takeLocal(const View& view, NodeId node) {
        const auto fits = [&](TaskId task) { return idle().fits(task, node); };
        bool any = false;
        while (idle().has(node)) {
            const TaskId task = pending_->first(node, Locality::noPreference, idle().widest(node), fits).task;
            if (!task.valid()) break;
            start(view, task, node, Text("the node takes the first queued task whose data it holds"));
            skipped_ = 0;
            if (wait_) wait_->startedLocally();
            any = true;
        }
        return any;
    }
    void start(const View& view, TaskId task, NodeId node, Text rule) {
        place(task, node, static_cast<double>(skipped_), rule, kLocalBytesScore,
              [&](const Candidate& c) { return -localBytes(view, task, c.node); });
        ready_.taken(task);
        pending_->remove(task);
    }

    std::uint64_t skips_;
    std::uint64_t skipped_ = 0;
    std::optional<LocalityWait> wait_;
    std::optional<PendingTasks> pending_;
    ReadyBook ready_;
    std::int64_t next_ = 0;
};

}  // namespace

SchedulerPtr makeDelayScheduling(std::uint64_t skips, std::optional<Time> wait) {
    return std::make_unique<DelayScheduling>(skips, wait);
}

}  // namespace loom
