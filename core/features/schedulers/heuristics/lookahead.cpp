#include <algorithm>
#include <map>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// What becomes of a task's children if the task goes to a node: each, by rank, to its node of smallest insertion EFT, with
// parents ignored that are neither placed nor, being children themselves, placed in this thought.
class Lookahead {
public:
    Lookahead(const PartialSchedule& schedule, const std::vector<double>& ranks, TaskId task) : schedule_(schedule), task_(task) {
        const TaskGraph& graph = schedule.graph();
        for (const EdgeId edge : graph.outEdges(task)) children_.push_back(Child{edge, graph.target(edge), {}});
        stableSort(children_,
                   [&](const Child& a, const Child& b) { return ranks[a.task.index()] > ranks[b.task.index()]; });
        for (std::size_t i = 0; i < children_.size(); ++i) rankOf_[children_[i].task] = i;
        for (Child& child : children_) readyWithout(child);
    }

    // The latest finish of a child, or the task's own finish if there are no children. Once it is later than `limit` it does not
    // matter how much.
    Time latestFinish(const Candidate& option, Time limit) {
        if (children_.empty()) return option.finish;
        const std::size_t own = workerOf(option.node);
        Time latest = Time::zero();
        for (const Child& child : children_)
            if (!child.soonest[own].isNever()) latest = std::max(latest, option.finish + child.shortest);
        if (latest > limit) return latest;
        latest = Time::zero();
        changed_.clear();
        for (Child& child : children_) child.finish = Time::never();
        from_ = option.start;
        take(option.node, option.start, option.finish - option.start, task_);
        for (Child& child : children_) {
            latest = std::max(latest, placeChild(child, option));
            if (latest > limit) break;
        }
        return latest;
    }

private:
    struct Child {
        EdgeId edge;  // from the task
        TaskId task;
        std::vector<Time> ready;         // by worker, from the other parents that are placed
        std::vector<Time> lasts{};       // by worker
        std::vector<Time> soonest{};     // by worker: it finishes no sooner, wherever the task goes
        Time shortest = Time::never();   // of `lasts`
        std::vector<EdgeId> siblings{};  // from parents that are children of the task too
        NodeId node{};                   // in this thought
        Time finish = Time::never();
    };

    [[nodiscard]] std::size_t workerOf(NodeId node) const {
        const std::vector<NodeId>& workers = schedule_.workers();
        return static_cast<std::size_t>(ranges::lower_bound(workers, node) - workers.begin());
    }
    void readyWithout(Child& child) const {
        const Estimator& estimate = schedule_.estimate();
        for (const NodeId node : schedule_.workers()) {
            Time ready = estimate.earliestStart(child.task, node);
            for (const EdgeId edge : schedule_.graph().inEdges(child.task)) {
                const TaskId parent = schedule_.graph().source(edge);
                if (!schedule_.isPlaced(parent)) continue;
                ready = std::max(ready, schedule_.finish(parent) + estimate.transferTime(edge, schedule_.node(parent), node));
            }
            const Time lasts = estimate.computeTime(child.task, node);
            const bool can = !lasts.isNever() && !ready.isNever();
            child.ready.push_back(ready);
            child.lasts.push_back(lasts);
            child.soonest.push_back(can ? schedule_.timeline(node).earliest(ready, lasts, schedule_.needs(child.task, node)) + lasts
                                        : Time::never());
            child.shortest = std::min(child.shortest, lasts);
        }
        for (const EdgeId edge : schedule_.graph().inEdges(child.task))
            if (rankOf_.contains(schedule_.graph().source(edge))) child.siblings.push_back(edge);
    }
    [[nodiscard]] Time readyAt(const Child& child, const Candidate& option, std::size_t worker) const {
        const Estimator& estimate = schedule_.estimate();
        const NodeId node = schedule_.workers()[worker];
        Time ready = std::max(child.ready[worker], option.finish + estimate.transferTime(child.edge, option.node, node));
        for (const EdgeId edge : child.siblings) {
            const Child& parent = children_[rankOf_.at(schedule_.graph().source(edge))];
            if (!parent.finish.isNever()) ready = std::max(ready, parent.finish + estimate.transferTime(edge, parent.node, node));
        }
        return ready;
    }

    // zero() if no node can run the child: it says nothing. Workers where it could not finish as soon as on the task's own node are
    // passed over.
    Time placeChild(Child& child, const Candidate& option) {
        const std::vector<NodeId>& workers = schedule_.workers();
        const auto on = [&](std::size_t i) {
            const Time ready = readyAt(child, option, i);
            if (child.lasts[i].isNever() || ready.isNever()) return Candidate();
            const Time start = timeline(workers[i]).earliest(ready, child.lasts[i], schedule_.needs(child.task, workers[i]));
            return Candidate{workers[i], ready, start, start + child.lasts[i], 0};
        };
        Time limit = on(workerOf(option.node)).finish;
        Candidate best;
        for (std::size_t i = 0; i < workers.size(); ++i) {
            if (child.soonest[i] > limit || option.finish + child.lasts[i] > limit) continue;
            const Candidate candidate = on(i);
            if (candidate.finish < best.finish) best = candidate;
            limit = std::min(limit, candidate.finish);
        }
        child.node = best.node;
        child.finish = best.finish;
        if (best.finish.isNever()) return Time::zero();
        take(best.node, best.start, best.finish - best.start, child.task);
        return best.finish;
    }

    [[nodiscard]] const SlotTimeline& timeline(NodeId node) const {
        const auto it = changed_.find(node);
        return it != changed_.end() ? it->second : schedule_.timeline(node);
    }
    void take(NodeId node, Time start, Time duration, TaskId task) {
        auto it = changed_.find(node);
        if (it == changed_.end()) it = changed_.emplace(node, schedule_.timeline(node).from(from_)).first;
        it->second.occupy(start, duration, schedule_.needs(task, node));
    }

    const PartialSchedule& schedule_;
    TaskId task_;
    std::vector<Child> children_;             // highest rank first
    std::map<TaskId, std::size_t> rankOf_;    // position among the children
    std::map<NodeId, SlotTimeline> changed_;  // tentative copies
    Time from_;                               // where they begin
};

// Bittencourt, Sakellariou, Madeira, PDP 2010: one step ahead. O(m) tentative placings of all children for each task.
class LookaheadHeft final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const Rationale reason{Message("the task with the highest rank_u goes to the node that lets its children finish first"),
                            Message("latest EFT of a child")};
        priorities_ = meanUpwardRanks(view.estimate, Averaging::pairs);
        PartialSchedule schedule(view, Fill::insertion, reason, log);
        const auto choose = [&](TaskId task, std::span<Candidate> options) {
            Lookahead ahead(schedule, priorities_, task);
            const bool all = schedule.wants(task);  // who asks why sees every option to its end
            const Candidate* first = earliestFinish(options);
            Time limit = all || first == nullptr ? Time::never() : ahead.latestFinish(*first, Time::never());
            const Candidate* best = nullptr;
            Time soonest;
            for (Candidate& option : options) {
                if (option.finish.isNever()) continue;
                const Time latest = ahead.latestFinish(option, limit);
                option.score = latest.seconds();
                if (latest > limit) continue;
                if (best != nullptr && (latest > soonest || (latest == soonest && option.finish >= best->finish))) continue;
                best = &option;
                soonest = latest;
                if (!all) limit = std::min(limit, latest);
            }
            return best;
        };
        placeInOrder(schedule, priorityOrder(schedule.graph(), priorities_), priorities_, choose);
        schedule.emit(placements);
    }
};

}  // namespace

SchedulerPtr makeLookaheadHeft() { return std::make_unique<LookaheadHeft>(); }

}  // namespace loom
