#include <algorithm>
#include <array>
#include <set>

#include "core/base/ranges.h"
#include "core/features/schedulers/heuristics/optimistic_cost.h"
#include "core/features/schedulers/heuristics/ready_count.h"
#include "core/features/schedulers/heuristics/ready_tree.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/search_budget.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

// BIL(t, p) = w(t, p) + max over children of min(BIL(child, p), min over q != p of (BIL(child, q) + transfer)), which is PEFT's
// optimistic cost over links; task x worker.
std::vector<double> basicLevels(const View& view) {
    const std::vector<NodeId>& workers = view.estimate.workers();
    std::vector<double> levels = optimisticCosts(view.estimate, true, view.progress);
    for (std::size_t i = 0; i < levels.size() && !view.cancelled(); ++i) {
        const Time w = view.estimate.computeTime(TaskId(i / workers.size()), workers[i % workers.size()]);
        levels[i] = w.isNever() ? kImpossible : w.seconds() + levels[i];
    }
    return levels;
}

// Several maxima at once, as each comparison of a single one waits for the one before.
double greatestOf(const std::vector<double>& values) {
    std::array<double, 8> most;
    most.fill(values.front());
    std::size_t i = 0;
    for (; i + most.size() <= values.size(); i += most.size())
        for (std::size_t j = 0; j < most.size(); ++j) most[j] = values[i + j] > most[j] ? values[i + j] : most[j];
    for (; i < values.size(); ++i) most[0] = std::max(most[0], values[i]);
    return *std::max_element(most.begin(), most.end());
}

// Of the tasks it is shown, the one whose k-th smallest makespan is largest; ties by the one before it, and so on, then by the
// lowest task index.
class MostUrgent {
public:
    explicit MostUrgent(std::size_t k) : k_(k) {}

    double offer(const std::vector<double>&, const std::vector<double>& high, TaskId first) {
        const double key = keyOf(high);
        return beats(key, high, first) ? key : -kImpossible;
    }
    void take(const std::vector<double>& makespans, TaskId task) {
        const double key = keyOf(makespans);
        if (!beats(key, makespans, task)) return;
        task_ = task;
        key_ = key;
        best_ = makespans;
        sorted_ = false;
    }
    [[nodiscard]] TaskId task() const { return task_; }

private:
    double keyOf(const std::vector<double>& makespans) {
        if (k_ == makespans.size()) return greatestOf(makespans);
        row_ = makespans;
        std::nth_element(row_.begin(), row_.begin() + static_cast<std::ptrdiff_t>(k_ - 1), row_.end());
        return row_[k_ - 1];
    }
    bool beats(double key, const std::vector<double>& makespans, TaskId task) {
        if (!task_.valid() || key != key_) return !task_.valid() || key > key_;
        if (!sorted_) std::sort(best_.begin(), best_.end());
        sorted_ = true;
        row_ = makespans;
        std::sort(row_.begin(), row_.end());
        for (std::size_t i = k_; i-- > 0;)
            if (row_[i] != best_[i]) return row_[i] > best_[i];
        return task < task_;
    }

    std::size_t k_;
    TaskId task_;
    double key_ = 0;
    std::vector<double> best_;  // the task's makespans
    bool sorted_ = false;
    std::vector<double> row_;  // scratch
};

// Oh, Ha, Euro-Par 1996.
class Bil final : public StaticScheduler, public Watchable {
public:
    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        const Rationale reason{
            Message(
                "the ready task with the largest basic imaginary makespan (BIM) goes to the node with the smallest revised BIM"),
            Message("BIM*")};
        PartialSchedule schedule(view, Fill::append, reason, log);
        levels_ = basicLevels(view);
        if (watch_.progress != nullptr) watch_.progress->begin(schedule.graph().taskCount());
        m_ = schedule.workers().size();
        findTwins(schedule);
        ready_.clear();
        barred_.assign(m_, 0);
        ReadyTree tree(schedule, [](Time time) { return time.seconds(); });
        const std::vector<double> always(m_, -kImpossible);  // when inputs come does not count
        const auto enter = [&](TaskId task) {
            const std::vector<double> levels(&levels_[task.index() * m_], &levels_[task.index() * m_] + m_);
            double sum = 0;
            bool anywhere = false;
            for (const double level : levels) {
                if (level == kImpossible) continue;
                anywhere = true;
                sum += level;
            }
            if (!anywhere || !schedule.canPlace(task)) return;
            ready_.insert(task);
            countBarred(task, true);
            tree.add(task, levels, always, sum);
        };
        ReadyCount count(schedule.graph(), enter);
        while (!ready_.empty() && !schedule.cancelled()) {
            MostUrgent urgent(std::min(ready_.size(), m_));
            tree.search(urgent);
            const TaskId task = urgent.task();
            const std::span<Candidate> options = schedule.candidates(task);
            const Candidate chosen = bestNode(schedule, tree, task, options);
            schedule.place(task, chosen, chosen.score, options);
            ready_.erase(task);
            countBarred(task, false);
            tree.remove(task);
            schedule.eachTaken([&](NodeId node) { tree.nodeTaken(node); });
            count.placed(task, enter);
            if (watch_.progress != nullptr) watch_.progress->add(1);
        }
        schedule.emit(placements);
    }

private:
    // By worker: the first that costs the same for every task and has the same to offer.
    void findTwins(const PartialSchedule& schedule) {
        const Estimator& estimate = schedule.estimate();
        const auto alike = [&](std::size_t p, std::size_t q) {
            for (std::size_t t = 0; t < schedule.graph().taskCount(); ++t)
                if (levels_[t * m_ + p] != levels_[t * m_ + q] ||
                    estimate.computeTime(TaskId(t), schedule.workers()[p]) != estimate.computeTime(TaskId(t), schedule.workers()[q]))
                    return false;
            return true;
        };
        twin_.clear();
        for (std::size_t p = 0; p < m_; ++p) {
            std::size_t twin = p;
            for (std::size_t q = 0; q < p && twin == p; ++q)
                if (twin_[q] == q && alike(p, q)) twin = q;
            twin_.push_back(twin);
        }
    }
    // With the revision for `load`: what a task of this duration adds where there are more tasks than nodes.
    [[nodiscard]] double revised(const PartialSchedule& schedule, TaskId task, std::size_t p, double load) const {
        const NodeId node = schedule.workers()[p];
        const Time duration = schedule.estimate().computeTime(task, node);
        if (duration.isNever()) return kImpossible;
        const Time available = schedule.idleFor(task, node, duration);
        return available.seconds() + levels_[task.index() * m_ + p] + duration.seconds() * load;
    }
    // Of nodes that are as good for the task the one that is worst for the others. Nodes that are the same for all of them are not
    // compared.
    [[nodiscard]] Candidate bestNode(const PartialSchedule& schedule, const ReadyTree& tree, TaskId task, std::span<Candidate> options) const {
        const double load = std::max(static_cast<double>(ready_.size()) / static_cast<double>(m_) - 1, 0.0);
        for (std::size_t p = 0; p < m_; ++p) options[p].score = revised(schedule, task, p, load);
        const Candidate* best = smallestScore(options);
        const double least = best->score;
        std::vector<std::size_t> equal;
        for (std::size_t p = 0; p < m_; ++p) {
            if (options[p].finish.isNever() || options[p].score != least) continue;
            const auto same = [&](std::size_t q) { return twin_[q] == twin_[p] && tree.freeAlike(q, p); };
            if (ranges::none_of(equal, same)) equal.push_back(p);
        }
        if (equal.size() == 1) return *best;
        const bool twins = ranges::all_of(equal, [&](std::size_t p) { return twin_[p] == twin_[equal.front()]; });
        if (twins) return options[worstForOthers(tree, equal)];
        double others = -1;
        for (const std::size_t p : equal) {
            double sum = 0;
            for (const TaskId other : ready_)
                if (other != task) sum += revised(schedule, other, p, load);
            if (sum <= others) continue;
            others = sum;
            best = &options[p];
        }
        return *best;
    }

    // Of nodes that cost the same for every task: only when they are free makes a difference, and none if a task can run on neither.
    [[nodiscard]] std::size_t worstForOthers(const ReadyTree& tree, const std::vector<std::size_t>& twins) const {
        if (barred_[twins.front()] > 0) return twins.front();
        const auto isFreeSooner = [&](std::size_t p, std::size_t q) { return tree.idleOfAll(p) < tree.idleOfAll(q); };
        return *std::max_element(twins.begin(), twins.end(), isFreeSooner);
    }
    // Adds a task that becomes ready, or takes one away, where it cannot run.
    void countBarred(TaskId task, bool enters) {
        for (std::size_t p = 0; p < m_; ++p)
            if (levels_[task.index() * m_ + p] == kImpossible) barred_[p] += enters ? 1 : -1;
    }

    std::vector<double> levels_;
    std::vector<int> barred_;  // by worker: ready tasks that cannot run there
    std::vector<std::size_t> twin_;
    std::set<TaskId> ready_;
    std::size_t m_ = 0;
};

}  // namespace

SchedulerPtr makeBil() { return std::make_unique<Bil>(); }

}  // namespace loom
