#include <algorithm>
#include <functional>
#include <utility>

#include "core/base/stable_sort.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// Descendants compared in all. Of larger graphs only those of earliest latest start, as many of every task as that allows.
constexpr std::size_t kMostCompared = 10'000'000;

// Orders tasks by the list [own latest start, ascending latest starts of all descendants], lexicographically, then by index.
class ByLatestStarts {
public:
    ByLatestStarts(const TaskGraph& graph, const std::vector<double>& latest)
        : graph_(graph), latest_(latest), most_(kMostCompared / (latest.size() + 1) + 1), seenFrom_(latest.size()) {
        order_.reserve(graph.taskCount());
        for (std::size_t i = 0; i < graph.taskCount(); ++i) order_.emplace_back(i);
        stableSort(order_, [&](TaskId a, TaskId b) { return at(a) < at(b); });
        // Descendants matter only among tasks of equal own value.
        for (std::size_t first = 0; first < order_.size();) {
            std::size_t last = first + 1;
            while (last < order_.size() && at(order_[last]) == at(order_[first])) ++last;
            if (last - first > 1) sortEqual(first, last);
            first = last;
        }
    }
    [[nodiscard]] const std::vector<TaskId>& order() const { return order_; }

private:
    [[nodiscard]] double at(TaskId task) const { return latest_[task.index()]; }

    // Ascending: no task starts later at the latest than what depends on it, so the next is always among the children seen.
    std::vector<double> descendants(TaskId task) {
        std::vector<double> values;
        next_.clear();
        see(task, task);
        while (!next_.empty() && values.size() < most_) {
            std::pop_heap(next_.begin(), next_.end(), std::greater<>());
            const auto [value, child] = next_.back();
            next_.pop_back();
            values.push_back(value);
            see(child, task);
        }
        return values;
    }
    void see(TaskId parent, TaskId from) {
        for (const TaskId child : graph_.successors(parent)) {
            if (std::exchange(seenFrom_[child.index()], from) == from) continue;
            next_.emplace_back(at(child), child);
            std::push_heap(next_.begin(), next_.end(), std::greater<>());
        }
    }
    void sortEqual(std::size_t first, std::size_t last) {
        std::vector<std::pair<std::vector<double>, TaskId>> lists;
        for (std::size_t i = first; i < last; ++i) lists.emplace_back(descendants(order_[i]), order_[i]);
        stableSort(lists);
        for (std::size_t i = first; i < last; ++i) order_[i] = lists[i - first].second;
    }

    const TaskGraph& graph_;
    const std::vector<double>& latest_;
    std::size_t most_;  // descendants compared of a task
    std::vector<TaskId> order_;
    std::vector<TaskId> seenFrom_;                  // by task: whose descendant it was last seen as
    std::vector<std::pair<double, TaskId>> next_;  // heap
};

// Wu, Gajski, IEEE TPDS 1(3), 1990. O(n^2 log n) for the list as far as kMostCompared goes, O((n + e) m) for the nodes.
class Mcp final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        PartialSchedule schedule(
            view, Fill::insertion,
            {Message("the task that must start soonest (ALAP) goes where it starts first, using idle gaps"), Message("EST")},
            log);
        priorities_ = meanUpwardRanks(view.estimate, Averaging::pairs);
        const double length = priorities_.empty() ? 0 : *std::max_element(priorities_.begin(), priorities_.end());
        for (double& value : priorities_) value = length - value;
        // Places in the list as keys: where tasks take no time the list alone might put a child before its parent.
        const ByLatestStarts sorted(schedule.graph(), priorities_);
        std::vector<double> keys(priorities_.size());
        for (std::size_t i = 0; i < keys.size(); ++i) keys[sorted.order()[i].index()] = -static_cast<double>(i);
        placeInOrder(schedule, priorityOrder(schedule.graph(), keys), priorities_,
                     [](TaskId, std::span<Candidate> options) { return scoredByStart(options); });
        schedule.emit(placements);
    }
};

}  // namespace

SchedulerPtr makeMcp() { return std::make_unique<Mcp>(); }

}  // namespace loom
