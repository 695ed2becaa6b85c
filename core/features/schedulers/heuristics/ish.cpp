// ISH, insertion scheduling heuristic: Kruatrachue, Lewis, 1987, as told by Kwok, Ahmad, ACM Computing Surveys 31(4), 1999.
// HLFET (Adam, Chandy, Dickson, CACM 17(12), 1974) behind the last tasks; and when the placement leaves a hole before the
// task, ready tasks by falling static level fill it: those that fit and could start no earlier on another node. On
// a node of several cores every task goes into the first gap at once. O(n r m) for r ready tasks.
#include <algorithm>
#include <set>
#include <utility>

#include "core/base/ranges.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

class HoleFiller {
public:
    HoleFiller(const View& view, const std::vector<double>& levels, DecisionLog* log)
        : schedule_(
              view, Fill::insertion,
              {Message("the task with the highest static level goes where it starts first; ready tasks fill the gap before it"),
               Message("EST")},
              log),
          levels_(levels),
          ready_(GreaterKey{&levels}),
          missing_(levels.size()),
          ends_(view.estimate.platform().nodeCount()) {
        for (std::size_t i = 0; i < missing_.size(); ++i) {
            missing_[i] = schedule_.graph().predecessors(TaskId(i)).size();
            if (missing_[i] == 0) ready_.insert(TaskId(i));
        }
    }

    void run(std::vector<Placement>& placements) {
        while (!ready_.empty() && !schedule_.cancelled()) {
            const TaskId task = *ready_.begin();
            const Candidate* best = scoredByStart(behind(task));
            if (best == nullptr) {
                ready_.erase(task);
                continue;
            }
            const Candidate chosen = *best;
            place(task, chosen);
            schedule_.eachTaken([&](NodeId node) {
                if (node != chosen.node && platform().lanes(node) == 1) ends_[node.index()] = schedule_.finish(task);
            });
            if (platform().lanes(chosen.node) > 1) continue;
            const Time before = std::exchange(ends_[chosen.node.index()], chosen.finish);
            if (before < chosen.start) fill(chosen, before);
        }
        schedule_.emit(placements);
    }

private:
    [[nodiscard]] const Platform& platform() const { return schedule_.estimate().platform(); }
    // Starts behind the last task of every node.
    std::span<Candidate> behind(TaskId task) {
        schedule_.dataReady(task, dataReady_);
        options_.clear();
        for (std::size_t i = 0; i < schedule_.workers().size(); ++i) {
            const NodeId node = schedule_.workers()[i];
            options_.push_back(schedule_.candidate(task, node, std::max(dataReady_[i], ends_[node.index()])));
            options_.back().dataReady = dataReady_[i];
        }
        return options_;
    }
    // `before`: the end of the node's tasks before `placed` went behind them.
    void fill(const Candidate& placed, Time before) {
        const std::vector<TaskId> ready(ready_.begin(), ready_.end());
        for (const TaskId task : ready) {
            if (schedule_.isSpread(task)) continue;  // the hole is on one node
            const Time dataReady = schedule_.dataReady(task, placed.node);
            const Candidate last = schedule_.candidate(task, placed.node, std::max(dataReady, ends_[placed.node.index()]));
            if (last.finish.isNever()) continue;
            const Time duration = last.finish - last.start;
            const Time idle = std::max(dataReady, before);
            if (idle + duration > placed.start) continue;  // most tasks are too long, and need no look at the other nodes
            const std::span<Candidate> options = behind(task);
            const auto own =
                ranges::find_if(options, [&](const Candidate& c) { return c.node == placed.node; });
            own->start = schedule_.timeline(placed.node).earliest(idle, duration, schedule_.needs(task, placed.node));
            own->finish = own->start + duration;
            if (own->finish > placed.start || own->start == placed.start) continue;
            const Candidate* best = scoredByStart(options);
            if (best->start == own->start) place(task, *own);
        }
    }
    void place(TaskId task, const Candidate& chosen) {
        schedule_.place(task, chosen, levels_[task.index()], options_);
        ready_.erase(task);
        for (const TaskId child : schedule_.graph().successors(task))
            if (--missing_[child.index()] == 0) ready_.insert(child);
    }

    PartialSchedule schedule_;
    const std::vector<double>& levels_;
    std::set<TaskId, GreaterKey> ready_;
    std::vector<std::size_t> missing_;  // parents not placed, by task
    std::vector<Time> ends_;            // by node index, without what fills holes; zero where there are several cores
    std::vector<Time> dataReady_;
    std::vector<Candidate> options_;
};

class Ish final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        priorities_ = staticLevels(view.estimate.graph(), meanSeconds(view.estimate));
        HoleFiller(view, priorities_, log).run(placements);
    }
};

}  // namespace

SchedulerPtr makeIsh() { return std::make_unique<Ish>(); }

}  // namespace loom
