// Greedy schedulers that choose a pair of ready task and node at every step, by something else than its finish.
#include <algorithm>

#include "core/features/schedulers/heuristics/ready_count.h"
#include "core/features/schedulers/heuristics/ready_pairs.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// Over and over the best pair of ready task and node; `keys(task, row)` fills the keys by worker, `score(task, options)` what a
// log is told of the options.
template <class Keys, class Score>
void placePairs(PartialSchedule& schedule, ReadyPairs::Order order, const std::vector<double>& priorities, Keys&& keys, Score&& score) {
    ReadyPairs ready(schedule, order);
    std::vector<double> row(schedule.workers().size());
    const auto add = [&](TaskId task) {
        keys(task, row);
        ready.add(task, row);
    };
    ReadyCount count(schedule.graph(), add);
    for (ReadyPairs::Choice next = ready.take(); next.task.valid() && !schedule.cancelled(); next = ready.take()) {
        const auto [task, node] = next;
        std::span<Candidate> options;
        const Candidate chosen = schedule.candidate(task, node, schedule.dataReady(task, node));
        if (schedule.wants(task)) score(task, options = schedule.candidates(task));
        schedule.place(task, chosen, priorities[task.index()], options);
        schedule.eachTaken([&](NodeId taken) { ready.nodeTaken(taken); });
        count.placed(task, add);
    }
}

// Sih, Lee, IEEE TPDS 4(2), 1993: DL1, with medians over the nodes.
class Dls final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        PartialSchedule schedule(
            view, Fill::append,
            {Message("the ready task and node with the highest dynamic level are paired"), Message("- dynamic level")}, log);
        const std::vector<double> median = medianSeconds(view.estimate);
        priorities_ = staticLevels(schedule.graph(), median);
        // The level without the start, negative.
        const auto keyOf = [&](TaskId task, NodeId node) {
            const double w = view.estimate.computeTime(task, node).seconds();
            return -(priorities_[task.index()] + (median[task.index()] - w));
        };
        placePairs(
            schedule, ReadyPairs::Order::sum, priorities_,
            [&](TaskId task, std::vector<double>& row) {
                for (std::size_t i = 0; i < row.size(); ++i) row[i] = keyOf(task, schedule.workers()[i]);
            },
            [&](TaskId task, std::span<Candidate> options) {
                for (Candidate& option : options)
                    if (!option.finish.isNever()) option.score = option.start.seconds() + keyOf(task, option.node);
            });
        schedule.emit(placements);
    }
};

// Hwang, Chow, Anger, Lee, SIAM J. Comput. 18(2), 1989, in its list form.
class Etf final : public StaticScheduler {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const Rationale reason{
            Message("the ready task and node with the earliest start are paired, ignoring speed; static level breaks ties"),
            Message("EST")};
        PartialSchedule schedule(view, Fill::append, reason, log);
        priorities_ = staticLevels(schedule.graph(), meanSeconds(view.estimate));
        placePairs(
            schedule, ReadyPairs::Order::startThenKey, priorities_,
            [&](TaskId task, std::vector<double>& row) { std::fill(row.begin(), row.end(), -priorities_[task.index()]); },
            [](TaskId, std::span<Candidate> options) { scoredByStart(options); });
        schedule.emit(placements);
    }
};

}  // namespace

SchedulerPtr makeDls() { return std::make_unique<Dls>(); }
SchedulerPtr makeEtf() { return std::make_unique<Etf>(); }

}  // namespace loom
