// A central queue with static keys: the ready task of greatest key goes first, to the idle node of lowest number or to the one
// where it would finish first. With rank_u it is the dynamic form of HEFT. O(log r) a task that becomes ready, O(m) a
// placement, and tasks that fit nowhere are passed over class by class.
#include "core/schedule/online/online_scheduler.h"
#include "core/schedule/online/online_schedulers.h"
#include "core/schedule/planning/priority_order.h"
#include "core/schedule/online/ready_book.h"

namespace loom {

namespace {

std::vector<double> userPriorities(const TaskGraph& graph) {
    std::vector<double> keys(graph.taskCount());
    for (std::size_t t = 0; t < keys.size(); ++t) keys[t] = graph.priority(TaskId(t));
    return keys;
}

class PriorityQueue final : public OnlineScheduler {
public:
    PriorityQueue(QueueKey key, bool byFinish) : key_(key), byFinish_(byFinish) {}

    [[nodiscard]] std::vector<double> priorities() const override { return keys_; }

private:
    void choose(const View& view) override {
        if (keys_.empty()) keys_ = keysOf(view.estimate);
        const auto entry = [&](TaskId task) { return WidthQueue::Entry{-keys_[task.index()], task, idle().smallestLike(task)}; };
        const auto add = [&](TaskId task) { queue_.insert(idle().width(task), entry(task)); };
        const auto serve = [&] {
            bool hasPlaced = false;
            queue_.serve([&] { return idle().widest(); }, [&](TaskId task) { return idle().lowestFor(task).valid(); },
                         [&](TaskId task) { return offer(view, task) && (hasPlaced = true); });
            return hasPlaced;
        };
        // One core is still after every task, so all ready tasks are read only if the run would otherwise stop.
        book_.sync(view, add, [&](TaskId task) { queue_.erase(entry(task)); }, false);
        if (serve() || !isStill(view)) return;
        book_.enter(view.ready, add);
        serve();
    }
    bool offer(const View& view, TaskId task) {
        if (!idle().mayFit(task)) return false;
        const NodeId node = byFinish_ ? soonestIdle(view, task) : idle().lowestFor(task);
        if (!node.valid()) return false;
        Text rule = byFinish_ ? Text("the highest-priority ready task goes to the idle node where it finishes first")
                              : Text("the highest-priority ready task goes to the lowest-numbered idle node");
        place(task, node, keys_[task.index()], rule, byFinish_ ? kFinishScore : Text("node index"),
              [&](const Candidate& c) { return byFinish_ ? c.finish.seconds() : static_cast<double>(c.node.index()); });
        book_.taken(task);
        return true;
    }
    [[nodiscard]] std::vector<double> keysOf(const Estimator& estimate) const {
        switch (key_) {
            case QueueKey::rankU:
                return meanUpwardRanks(estimate, Averaging::pairs);
            case QueueKey::bLevel:
                return meanUpwardRanks(estimate, Averaging::bandwidth);
            case QueueKey::user:
                return userPriorities(estimate.graph());
            default:
                return staticLevels(estimate.graph(), meanSeconds(estimate));
        }
    }

    QueueKey key_;
    bool byFinish_;
    std::vector<double> keys_;  // by task
    ReadyBook book_;
    WidthQueue queue_;  // ready tasks, the greatest key first, ties to the lowest index
};

}  // namespace

SchedulerPtr makePriorityQueue(QueueKey key, bool byFinish) { return std::make_unique<PriorityQueue>(key, byFinish); }

}  // namespace loom
