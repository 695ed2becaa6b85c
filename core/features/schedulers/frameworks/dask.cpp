// Dask distributed: scheduler.py and stealing.py as of July 2026. A task that is ready goes to the worker that holds one of its
// inputs and would start it first; groups of roots are held back while every worker has enough to do (worker-saturation), or,
// with an infinite saturation, as releases until 2022.8 did, dealt out in runs of neighbours (co-assignment). Workers run what
// they have by the user's priority, then in depth-first order. Idle workers steal from saturated ones in rounds.
// Left out: bandwidth is a constant where Dask measures it; durations are learnt when a task ends, not while it runs; memory
// limits, restrictions, and the milliseconds a message takes.
// O(m) a root, O(h) another task of h holders, O(w log m) a round of stealing over w waiting tasks.
#include <cmath>
#include <limits>
#include <optional>
#include <set>

#include "core/base/ranges.h"
#include "core/features/schedulers/frameworks/dask_groups.h"
#include "core/features/schedulers/frameworks/dask_placement.h"
#include "core/features/schedulers/frameworks/dask_stealing.h"
#include "core/features/schedulers/frameworks/named_schedulers.h"
#include "core/features/schedulers/policies.h"
#include "core/schedule/online/queue_scheduler.h"
#include "core/schedule/online/ready_book.h"

namespace loom {

namespace {

class Dask final : public QueueScheduler {
public:
    explicit Dask(const DaskParameters& parameters) : parameters_(parameters) {}

    [[nodiscard]] std::uint64_t queueRank(TaskId task) const override { return order_[task.index()]; }

private:
    using Queue = std::set<std::pair<std::uint32_t, TaskId>>;  // by depth-first order

    void begin(const View& view) {
        const TaskGraph& graph = view.estimate.graph();
        groups_.emplace(graph);
        order_ = daskOrder(graph);
        workers_.emplace(graph, view.nodes.size(), parameters_.bandwidth);
        placement_.emplace(*workers_, *groups_);
        confirmed_.resize(graph.taskCount(), false);
    }

    void heard(const View& view, const TaskNews& news, NodeId assigned) override {
        if (!groups_) begin(view);
        workers_->look(view);
        changed_ = true;
        switch (news.what) {
            case TaskNews::What::undone:
                return;
            case TaskNews::What::refused:
                if (assigned != news.node) return;
                workers_->remove(news.task, assigned);
                if (book().of(news.task).valid()) workers_->add(news.task, book().of(news.task));
                confirmed_[news.task.index()] = book().of(news.task).valid();  // it runs where it is
                return;
            case TaskNews::What::committed:
                workers_->learn(news.task, news.node, news.took.seconds());
                [[fallthrough]];
            default:
                confirmed_[news.task.index()] = false;
                if (assigned.valid()) workers_->remove(news.task, assigned);
        }
    }

    void decide(const View& view) override {
        if (!groups_) begin(view);
        workers_->look(view);
        const auto queueOf = [&](TaskId task) -> Queue& { return isHeldBack(view, task) ? held_ : fresh_; };
        ready_.sync(
            view, [&](TaskId task) { queueOf(task).insert(entry(task)); },
            [&](TaskId task) {
                held_.erase(entry(task));
                fresh_.erase(entry(task));
            });
        if (!workers_->live().empty()) {
            placeFresh(view);
            placeHeld();
        }
        steal(view);
    }

    [[nodiscard]] std::pair<std::uint32_t, TaskId> entry(TaskId task) const { return {order_[task.index()], task}; }
    // A task that asks for something particular is restricted in Dask's words, and no root.
    [[nodiscard]] bool isRootish(const View& view, TaskId task) const {
        return view.estimate.isPlain(task) && groups_->isRootish(task, workers_->totalThreads());
    }
    [[nodiscard]] bool isHeldBack(const View& view, TaskId task) const {
        return std::isfinite(parameters_.saturation) && isRootish(view, task);
    }

    void placeFresh(const View& view) {
        for (auto at = fresh_.begin(); at != fresh_.end();) {
            const TaskId task = at->second;
            const bool placed = chooseFor(view, task);
            if (placed) ready_.taken(task);
            at = placed ? fresh_.erase(at) : std::next(at);
        }
    }
    bool chooseFor(const View& view, TaskId task) {
        if (isRootish(view, task)) return together(task);
        if (view.estimate.graph().predecessors(task).empty() && view.estimate.isPlain(task)) return anywhere(task);
        std::vector<NodeId> pool = workers_->live();
        ranges::erase_if(pool, [&](NodeId node) { return !workers_->ledger().holdsInput(task, node); });
        const bool held = !pool.empty();
        const DaskChoice choice = placement_->nearInputs(task, std::move(pool), workers_->live());
        if (!choice.worker.valid()) return false;
        byObjective(task, choice,
                    held ? Text("the task goes to the worker that would start it first, among those that hold an input")
                         : Text("no worker holds an input, so the task goes to the one that would start it first"));
        return true;
    }
    bool together(TaskId task) {
        const DaskChoice choice = placement_->together(task);
        byObjective(task, choice,
                    choice.preferred
                        ? Text("a root task goes to the same worker as its neighbour")
                        : Text("the previous worker has its share of root tasks, so this one goes where it would start first"));
        return true;
    }
    bool anywhere(TaskId task) {
        const DaskChoice choice = placement_->anywhere(step());
        give(task, choice.worker, Text("a task without inputs goes to the least occupied idle worker, or round-robin"),
             Text("occupancy"),
             [&](NodeId node) { return amongst(choice.pool, node) ? workers_->ledger().occupancy(node) : kNever; });
        return true;
    }
    // Roots that were held back, as slots open.
    void placeHeld() {
        while (!held_.empty()) {
            const NodeId best = placement_->withSlot(parameters_.saturation);
            if (!best.valid()) return;
            const TaskId task = held_.begin()->second;
            held_.erase(held_.begin());
            ready_.taken(task);
            give(task, best, Text("a root task goes to the worker with a free slot and the fewest tasks per thread"),
                 Text("tasks / thread"), [&](NodeId node) {
                     return placement_->freeSlots(node, parameters_.saturation) > 0 ? placement_->load(node) : kNever;
                 });
        }
    }

    // Rounds are at whole multiples of the interval, as long as one might find something that the last one did not.
    void steal(const View& view) {
        if (!parameters_.stealing) return;
        if (view.now >= nextRound_) {
            nextRound_ = Time::never();
            changed_ = false;
            const DaskStealRules rules{[&](TaskId task) { return !confirmed_[task.index()] && !isInGang(view.estimate.graph(), task); }};
            daskStealingRound(*workers_, rules, [&](const DaskTheft& theft) {
                changed_ = true;
                give(theft.task, theft.thief, Text("an idle worker steals the task because moving it saves time"),
                     Text("objective"), [&](NodeId node) { return workers_->ledger().objective(theft.task, node).first; });
            });
        }
        if (nextRound_.isNever() && changed_ && daskMaySteal(*workers_)) nextRound_ = nextMultiple(parameters_.stealInterval, view.now);
        wakeBy(nextRound_);
    }

    void byObjective(TaskId task, const DaskChoice& choice, Text rule) {
        give(task, choice.worker, rule, Text("start"), [&](NodeId node) {
            return amongst(choice.pool, node) ? workers_->ledger().objective(task, node).first : kNever;
        });
    }
    template <class Score>
    void give(TaskId task, NodeId worker, Text rule, Text scoreName, Score score) {
        if (const NodeId before = book().of(task); before.valid()) workers_->remove(task, before);
        assign(task, worker, order_[task.index()], rule, scoreName, score);
        workers_->add(task, worker);
        changed_ = true;
    }
    [[nodiscard]] static bool amongst(const std::vector<NodeId>& pool, NodeId node) {
        return ranges::find(pool, node) != pool.end();
    }

    static constexpr double kNever = std::numeric_limits<double>::infinity();
    DaskParameters parameters_;
    std::optional<DaskGroups> groups_;
    std::optional<DaskWorkers> workers_;
    std::optional<DaskPlacement> placement_;
    std::vector<std::uint32_t> order_;  // by task: its place
    ReadyBook ready_;
    Queue fresh_, held_;            // ready: to be assigned now, and roots that wait for a slot
    std::vector<bool> confirmed_;   // by task: its worker would not give it away, as it runs
    Time nextRound_ = Time::never();
    bool changed_ = false;  // since the last round
};

}  // namespace

SchedulerPtr makeDask(const DaskParameters& parameters) { return std::make_unique<Dask>(parameters); }

}  // namespace loom
