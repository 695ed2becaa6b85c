// The ready tasks of a plan that appends, arranged so that the one a rule prefers is found without looking at all of them.
#pragma once

#include <limits>
#include <map>
#include <vector>

#include "core/schedule/planning/partial_schedule.h"

namespace loom {

// A task's score on a node is max(idle + after, least), or infinite where it cannot run. `idle` is when the node is free, `after`
// is what the task adds there, and `least` is the score if the node is free before the inputs arrive. Tasks with similar scores
// are neighbours in a binary tree whose inner nodes know the bounds of both rows. As rules are monotone, what a rule makes of the
// bounds is a limit for every task below, and most of the tree is never looked at (branch and bound). Where work decides the
// times, a choice among n tasks on m nodes takes O(m log n); for unrelated times of every task on every node the bounds say
// little, and it takes up to O(n m). Tasks that came lately are looked at one by one, until the tree is made again.
class ScoreTree {
public:
    explicit ScoreTree(std::size_t workers) : m_(workers), low_(workers), high_(workers) {}

    // Tasks with similar values of `order` should have similar rows.
    void add(TaskId task, const std::vector<double>& after, const std::vector<double>& least, double order);
    void remove(TaskId task);
    [[nodiscard]] bool empty() const { return slotOf_.empty(); }
    [[nodiscard]] std::size_t size() const { return slotOf_.size(); }

    // Calls offer(low, high, first) for ever smaller sets of tasks: bounds of what they are worth, by worker, and the lowest task
    // index among them. It returns how promising the set is (greater is better), or less than everything when it cannot hold a
    // better task than the best so far. Sets of one task have low = high: they are offered by take(row, task).
    template <class Rule>
    void search(const std::vector<double>& idle, Rule& rule) {
        // The tree is made again once the tasks outside it are many, or have cost about as much as that does.
        lateOffers_ += late_.size();
        if (late_.size() > kFew + (lateOffers_ > 2 * size() ? 0 : order_.size() / 8)) build();
        for (const std::uint32_t slot : late_) offerTask(slot, idle, rule);
        if (!boxes_.empty() && promiseOf(1, idle, rule) > kNoPromise) descend(1, idle, rule);
    }

private:
    static constexpr std::size_t kFew = 32;    // tasks kept outside the tree
    static constexpr std::size_t kGroup = 16;  // tasks of a leaf
    static constexpr double kNoPromise = -std::numeric_limits<double>::infinity();
    static constexpr std::uint32_t kGone = 0xFFFFFFFFu;

    struct Slot {
        TaskId task;
        double order = 0;
        std::uint32_t position = kGone;  // index in order_; kGone: in late_
    };

    [[nodiscard]] double* rows(std::uint32_t slot) { return &rows_[std::size_t{2} * slot * m_]; }
    // The bounds of a node of the tree: the least and the greatest `after`, the least and the greatest `least`, by worker.
    [[nodiscard]] double* box(std::size_t node) { return &boxes_[node * 4 * m_]; }
    [[nodiscard]] std::size_t leaves() const { return firsts_.size() / 2; }
    void build();
    void boundLeaf(std::size_t leaf);
    void boundInner(std::size_t node);

    template <class Rule>
    void offerTask(std::uint32_t slot, const std::vector<double>& idle, Rule& rule) {
        const double* after = rows(slot);
        const double* least = after + m_;
        for (std::size_t p = 0; p < m_; ++p) {
            const double worth = idle[p] + after[p];
            low_[p] = worth > least[p] ? worth : least[p];
        }
        rule.take(low_, slots_[slot].task);
    }
    template <class Rule>
    double promiseOf(std::size_t node, const std::vector<double>& idle, Rule& rule) {
        if (!firsts_[node].valid()) return kNoPromise;
        const double* bounds = box(node);
        for (std::size_t p = 0; p < m_; ++p) {
            const double low = idle[p] + bounds[p];
            const double high = idle[p] + bounds[m_ + p];
            low_[p] = low > bounds[2 * m_ + p] ? low : bounds[2 * m_ + p];
            high_[p] = high > bounds[3 * m_ + p] ? high : bounds[3 * m_ + p];
        }
        return rule.offer(low_, high_, firsts_[node]);
    }
    template <class Rule>
    void descend(std::size_t node, const std::vector<double>& idle, Rule& rule) {
        if (node >= leaves()) {
            const std::size_t first = (node - leaves()) * kGroup;
            for (std::size_t i = first; i < std::min(first + kGroup, order_.size()); ++i)
                if (order_[i] != kGone) offerTask(order_[i], idle, rule);
            return;
        }
        std::size_t next = 2 * node;
        std::size_t other = next + 1;
        const double promise = promiseOf(next, idle, rule);
        const double otherPromise = promiseOf(other, idle, rule);
        if (otherPromise > promise || (otherPromise == promise && firsts_[other] < firsts_[next])) std::swap(next, other);
        if (std::max(promise, otherPromise) == kNoPromise) return;
        descend(next, idle, rule);
        if (std::min(promise, otherPromise) > kNoPromise && promiseOf(other, idle, rule) > kNoPromise) descend(other, idle, rule);
    }

    std::size_t m_;
    std::vector<Slot> slots_;
    std::vector<double> rows_;         // by slot: `after`, then `least`, by worker
    std::vector<std::uint32_t> free_;  // unused slots
    std::map<TaskId, std::uint32_t> slotOf_;
    std::vector<std::uint32_t> late_;   // slots added since the tree was built
    std::vector<std::uint32_t> order_;  // the tree's slots, kGroup per leaf; kGone marks a removed one
    std::vector<double> boxes_;         // by node of the tree: 1 is the root, leaves are the second half
    std::vector<TaskId> firsts_;        // by node: the lowest task index; none() when empty
    std::vector<double> low_, high_;    // scratch
    std::size_t lateOffers_ = 0;        // looks at tasks in late_ since the tree was built
};

// Searches tasks with different resource needs. A node becomes free at a different time for each kind of task.
class ReadyTree {
public:
    // `measure` turns times into the numbers of the rows. The schedule, which must append, must outlive it.
    ReadyTree(const PartialSchedule& schedule, double (*measure)(Time)) : schedule_(schedule), measure_(measure) {}

    void add(TaskId task, const std::vector<double>& after, const std::vector<double>& least, double order);
    void remove(TaskId task);
    [[nodiscard]] std::size_t size() const { return size_; }
    // Call this after every placement, for each node that it uses.
    void nodeTaken(NodeId node);
    // Whether both workers become free at the same time for every kind of task.
    [[nodiscard]] bool freeAlike(std::size_t worker, std::size_t other) const;
    // The sum over all tasks of the time at which the node is free for the task.
    [[nodiscard]] double idleOfAll(std::size_t worker) const;
    template <class Rule>
    void search(Rule& rule) {
        for (auto& [needs, kind] : kinds_) kind.tasks.search(kind.idle, rule);
    }

private:
    struct Kind {
        TaskId like;
        std::vector<double> idle;  // by worker
        ScoreTree tasks;
    };
    [[nodiscard]] double idleFor(TaskId like, NodeId node) const;

    const PartialSchedule& schedule_;
    double (*measure_)(Time);
    std::size_t size_ = 0;
    std::map<PartialSchedule::Needed, Kind> kinds_;
};

}  // namespace loom
