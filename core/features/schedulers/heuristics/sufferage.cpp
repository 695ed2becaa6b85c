#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <utility>

#include "core/features/schedulers/heuristics/ready_count.h"
#include "core/features/schedulers/heuristics/ready_tree.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/search_budget.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

constexpr double kNever = std::numeric_limits<double>::infinity();

double nanoseconds(Time time) { return time.isNever() ? kNever : static_cast<double>(time.nanoseconds()); }

constexpr double kRounded = 20;  // ns; what the times of a task may be off a line in all, where each is rounded

// Of the tasks it is shown, the one that would suffer most without its best node: second best finish - best, zero when only one
// node can run it. With `node` only those count whose best node that is. Ties go to the lowest task index.
class MostSuffering {
public:
    // `isLinear`: the finishes of every task lie between the bounds it is shown, all at the same place.
    MostSuffering(bool isLinear, std::optional<std::size_t> node) : isLinear_(isLinear), node_(node) {}

    double offer(const std::vector<double>& low, const std::vector<double>& high, TaskId first) const {
        if (node_ && low[*node_] > *std::min_element(high.begin(), high.end())) return -kNever;
        double most = sufferage(*std::min_element(low.begin(), low.end()), secondOf(high), secondOf(low));
        if (isLinear_) most = std::min(most, mostOnLine(low, high) + kRounded);
        return beats(most, first) ? most : -kNever;
    }
    void take(const std::vector<double>& finish, TaskId task) {
        const auto best = std::min_element(finish.begin(), finish.end());
        if (node_ && static_cast<std::size_t>(best - finish.begin()) != *node_) return;
        const double second = secondOf(finish);
        const double suffers = sufferage(*best, second, second);
        if (!beats(suffers, task)) return;
        task_ = task;
        worker_ = static_cast<std::size_t>(best - finish.begin());
        most_ = suffers;
    }
    [[nodiscard]] TaskId task() const { return task_; }
    [[nodiscard]] std::size_t worker() const { return worker_; }
    [[nodiscard]] double seconds() const { return most_ / 1e9; }

private:
    static double sufferage(double best, double second, double leastSecond) { return leastSecond == kNever ? 0 : second - best; }
    static double secondOf(const std::vector<double>& finish) {
        double best = kNever;
        double second = kNever;
        for (const double value : finish) {
            second = std::min(second, std::max(value, best));
            best = std::min(best, value);
        }
        return second;
    }
    // The best finish is concave along the line, and the later finish on any two nodes convex and not before the second best: so
    // what lies between them is greatest at an end. The two nodes are those that are best in the middle.
    static double mostOnLine(const std::vector<double>& low, const std::vector<double>& high) {
        std::size_t best = 0;
        std::size_t second = 0;
        double soonest = kNever;
        double next = kNever;
        for (std::size_t p = 0; p < low.size(); ++p) {
            const double middle = low[p] + high[p];
            if (middle < soonest) {
                next = std::exchange(soonest, middle);
                second = std::exchange(best, p);
            } else if (middle < next) {
                next = middle;
                second = p;
            }
        }
        if (next == kNever) return kNever;
        const auto at = [&](const std::vector<double>& end) {
            return std::max(end[best], end[second]) - *std::min_element(end.begin(), end.end());
        };
        return std::max(at(low), at(high));
    }
    [[nodiscard]] bool beats(double suffers, TaskId task) const {
        return !task_.valid() || suffers > most_ || (suffers == most_ && task < task_);
    }

    bool isLinear_;
    std::optional<std::size_t> node_;  // position among the workers
    TaskId task_;
    std::size_t worker_ = 0;
    double most_ = 0;  // ns
};

// Tasks that differ only in how much they have to do: they wait for nothing, and the times of each on the nodes are those of the
// longest in the same proportion.
bool differInWorkOnly(const Estimator& estimate) {
    const TaskGraph& graph = estimate.graph();
    const std::vector<NodeId>& workers = estimate.workers();
    if (graph.edgeCount() > 0 || graph.taskCount() == 0 || workers.empty()) return false;
    const auto slower = [&](NodeId a, NodeId b) { return estimate.computeTime(TaskId(0), a) < estimate.computeTime(TaskId(0), b); };
    const NodeId slowest = *std::max_element(workers.begin(), workers.end(), slower);
    TaskId longest(0);
    for (std::size_t t = 0; t < graph.taskCount(); ++t)
        if (estimate.computeTime(TaskId(t), slowest) > estimate.computeTime(longest, slowest)) longest = TaskId(t);
    std::vector<double> share;
    for (const NodeId node : workers)
        share.push_back(nanoseconds(estimate.computeTime(longest, node)) / nanoseconds(estimate.computeTime(longest, slowest)));
    for (std::size_t t = 0; t < graph.taskCount(); ++t) {
        const double most = nanoseconds(estimate.computeTime(TaskId(t), slowest));
        for (std::size_t p = 0; p < workers.size(); ++p) {
            const double off = std::abs(nanoseconds(estimate.computeTime(TaskId(t), workers[p])) - most * share[p]);
            if (!(off <= 2) || estimate.earliestStart(TaskId(t), workers[p]) > Time::zero()) return false;
        }
    }
    return true;
}

// Maheswaran et al., JPDC 59(2), 1999; passes empty the set of ready tasks before newly ready ones join.
class Sufferage final : public StaticScheduler, public Watchable {
public:
    explicit Sufferage(bool passes) : passes_(passes) {}

    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const Rationale reason{
            passes_
                ? Message(
                      "in each pass, ready tasks bid for their best node, which keeps the one that would lose most elsewhere")
                : Message("the ready task that would lose most without its best node goes where it finishes first"),
            kEftScore};
        PartialSchedule schedule(view, Fill::append, reason, log);
        ReadyTree ready(schedule, nanoseconds);
        isLinear_ = differInWorkOnly(view.estimate);
        if (watch_.progress != nullptr) watch_.progress->begin(schedule.graph().taskCount());
        std::vector<TaskId> next;  // ready, but not yet in the tree
        const auto enter = [&](TaskId task) {
            if (passes_) next.push_back(task);
            else add(schedule, ready, task);
        };
        ReadyCount count(schedule.graph(), enter);
        while (!schedule.cancelled()) {
            if (ready.size() == 0)
                for (const TaskId task : std::exchange(next, {})) add(schedule, ready, task);
            if (ready.size() == 0) break;
            const std::vector<MostSuffering> winners = winnersOf(schedule, ready);
            for (const MostSuffering& bid : winners) {
                const NodeId node = schedule.workers()[bid.worker()];
                schedule.place(bid.task(), schedule.candidate(bid.task(), node, schedule.dataReady(bid.task(), node)), bid.seconds());
                ready.remove(bid.task());
                schedule.eachTaken([&](NodeId taken) { ready.nodeTaken(taken); });
            }
            for (const MostSuffering& bid : winners) count.placed(bid.task(), enter);
            if (watch_.progress != nullptr) watch_.progress->add(winners.size());
        }
        schedule.emit(placements);
    }

private:
    // What is the same on all nodes is left out of the rows: it does not make a task suffer, and tasks look more alike without.
    void add(const PartialSchedule& schedule, ReadyTree& ready, TaskId task) {
        schedule.dataReady(task, dataReady_);
        after_.clear();
        for (const NodeId node : schedule.workers()) after_.push_back(nanoseconds(schedule.estimate().computeTime(task, node)));
        const double least = *std::min_element(after_.begin(), after_.end());
        if (least == kNever || !schedule.canPlace(task)) return;
        least_.clear();
        double sum = 0;
        for (std::size_t p = 0; p < after_.size(); ++p) {
            least_.push_back(nanoseconds(dataReady_[p]) + after_[p] - least);
            after_[p] -= least;
            if (after_[p] != kNever) sum += after_[p];
        }
        if (*std::min_element(least_.begin(), least_.end()) == kNever) return;
        ready.add(task, after_, least_, sum);
    }
    // One bid, or in a pass one a node, in task order.
    std::vector<MostSuffering> winnersOf(const PartialSchedule& schedule, ReadyTree& ready) const {
        std::vector<MostSuffering> winners;
        for (std::size_t p = 0; p < (passes_ ? schedule.workers().size() : 1); ++p) {
            MostSuffering bid(isLinear_, passes_ ? std::optional(p) : std::nullopt);
            ready.search(bid);
            if (bid.task().valid()) winners.push_back(bid);
        }
        std::sort(winners.begin(), winners.end(), [](const MostSuffering& a, const MostSuffering& b) { return a.task() < b.task(); });
        return winners;
    }

    bool passes_;
    bool isLinear_ = false;
    std::vector<Time> dataReady_;
    std::vector<double> after_, least_;  // by worker
};

}  // namespace

SchedulerPtr makeSufferage(bool passes) { return std::make_unique<Sufferage>(passes); }

}  // namespace loom
