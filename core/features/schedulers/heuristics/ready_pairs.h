// The ready tasks of a plan that appends, arranged so that the best pair of task and node is found without looking at all.
#pragma once

#include <functional>
#include <map>
#include <queue>
#include <vector>

#include "core/schedule/planning/partial_schedule.h"

namespace loom {

// Hands out the pair of least start and, on ties, least key, or of least start + key; then of the lowest task index, then the
// lowest node index. Every node has two heaps: tasks whose inputs were there before it is idle all start when it is, so the
// least key goes first; the others stand by what they are worth when their inputs come. As a node is never idle earlier than
// before, a task moves from the second heap to the first at most once: O(n m log n) for n tasks on m nodes, where comparing all
// pairs at every step is O(n^2 m).
class ReadyPairs {
public:
    enum class Order : std::uint8_t { startThenKey, sum };
    struct Choice {
        TaskId task;  // none() when nothing is left
        NodeId node;
    };

    // The schedule, which must append, must outlive it.
    ReadyPairs(const PartialSchedule& schedule, Order order);

    // `keys`: by worker, in seconds where they are added to the start. Nodes that cannot run the task are passed over.
    void add(TaskId task, const std::vector<double>& keys);
    // Takes the best pair out.
    Choice take();
    // To be called after every placement, for every node it takes from.
    void nodeTaken(NodeId node);

private:
    // What is smaller goes first.
    struct There {
        double key;
        TaskId task;
        friend bool operator>(const There& a, const There& b) { return a.key != b.key ? a.key > b.key : a.task > b.task; }
    };
    struct Waiting {
        Time start;    // when it counts: when the inputs are there, else zero
        There worth;   // with the start where it is added
        Time ready;    // when the inputs are there
        double key;
        friend bool operator>(const Waiting& a, const Waiting& b) {
            return a.start != b.start ? a.start > b.start : a.worth > b.worth;
        }
    };
    template <class Entry>
    using Heap = std::priority_queue<Entry, std::vector<Entry>, std::greater<>>;
    // Tasks on one worker that need the same of it.
    struct Queue {
        Heap<Waiting> waiting{};  // for their inputs
        Heap<There> there{};
        Time idle{};
    };

    [[nodiscard]] Waiting entry(TaskId task, double key, Time start) const;
    std::vector<Queue>& queuesFor(TaskId task);
    void renew(Queue& queue, TaskId like, NodeId node) const;
    void settle(Queue& queue) const;

    const PartialSchedule& schedule_;
    Order order_;
    std::vector<bool> taken_;                            // by task
    std::map<PartialSchedule::Needed, std::pair<TaskId, std::vector<Queue>>> kinds_;  // one of the kind, and the queues by worker
    std::vector<Time> dataReady_;
};

}  // namespace loom
