// Generalised dynamic level scheduling: Sih, Lee, IEEE TPDS 4(2), 1993. Of all ready tasks and nodes the pair of greatest level.
//   DL1(t, p) = SL*(t) - max(data ready, available) + (w*(t) - w(t, p))
//   DL2(t, p) = DL1 + w*(D) - min(w(D, p), F(t, D, p)): D is the child that receives most data from t, F the time until D is
//               through on the best other node, its transfer included, counted from the end of t
//   GDL       = DL2 + (greatest - second greatest DL2 of t over the nodes): what t loses without its preferred node
// Starred values are medians over the nodes, SL* counts no transfers. The two terms are switches; without both it is DLS.
// Once a task, F takes O(m log m) and more only where ways are dearer than the nodes differ.
#include <algorithm>
#include <limits>

#include "core/features/schedulers/heuristics/cheapest_transfer.h"
#include "core/features/schedulers/heuristics/ready_count.h"
#include "core/features/schedulers/heuristics/ready_tree.h"
#include "core/features/schedulers/makers.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

constexpr double kNoLevel = std::numeric_limits<double>::infinity();

// The descendant term of every task and worker: w*(D) - min(w(D, p), F); row-major, zero for exits.
std::vector<double> descendantTerms(const View& view, const std::vector<double>& median) {
    const Estimator& estimate = view.estimate;
    const TaskGraph& graph = estimate.graph();
    const std::vector<NodeId>& workers = estimate.workers();
    std::vector<double> terms(graph.taskCount() * workers.size(), 0);
    CheapestTransfer<Time> ways(estimate);
    std::vector<Time> through(workers.size());  // w(D, q)
    for (std::size_t t = 0; t < graph.taskCount() && !view.cancelled(); ++t) {
        EdgeId most;
        for (const EdgeId edge : graph.outEdges(TaskId(t)))
            if (!most.valid() || graph.edgeBytes(edge) > graph.edgeBytes(most)) most = edge;
        if (!most.valid()) continue;
        const TaskId child = graph.target(most);
        for (std::size_t q = 0; q < workers.size(); ++q) through[q] = estimate.computeTime(child, workers[q]);
        ways.look(through);
        for (std::size_t p = 0; p < workers.size(); ++p) {
            const Time best = ways.from(p, [&](std::size_t q) { return estimate.transferTime(most, workers[p], workers[q]); });
            if (!best.isNever()) terms[t * workers.size() + p] = median[child.index()] - best.seconds();
        }
    }
    return terms;
}

// Of the tasks it is shown, the one of greatest level on its best node. What is worth less is the higher level; `scarcity`: what a
// task loses without its best node counts, too. Ties go to the lowest task index.
class HighestLevel {
public:
    explicit HighestLevel(bool scarcity) : scarcity_(scarcity) {}

    double offer(const std::vector<double>& low, const std::vector<double>& high, TaskId first) const {
        const Two least = twoLeast(low);
        const double second = twoLeast(high).second;
        // Where the second best of some is unknown, they may lose anything.
        const double level = least.second != kNoLevel && second == kNoLevel ? kNoLevel : levelOf(least.first, second);
        return beats(level, first) ? level : -kNoLevel;
    }
    void take(const std::vector<double>& worth, TaskId task) {
        const Two least = twoLeast(worth);
        const double level = levelOf(least.first, least.second);
        if (!beats(level, task)) return;
        task_ = task;
        level_ = level;
        worker_ = static_cast<std::size_t>(std::min_element(worth.begin(), worth.end()) - worth.begin());
    }
    [[nodiscard]] TaskId task() const { return task_; }
    [[nodiscard]] std::size_t worker() const { return worker_; }

private:
    struct Two {
        double first = kNoLevel, second = kNoLevel;
    };
    static Two twoLeast(const std::vector<double>& worth) {
        Two two;
        for (const double value : worth) {
            two.second = std::min(two.second, std::max(value, two.first));
            two.first = std::min(two.first, value);
        }
        return two;
    }
    [[nodiscard]] double levelOf(double best, double second) const {
        return scarcity_ && second != kNoLevel ? -(best - (second - best)) : -best;
    }
    [[nodiscard]] bool beats(double level, TaskId task) const {
        return !task_.valid() || level > level_ || (level == level_ && task < task_);
    }

    bool scarcity_;
    TaskId task_;
    std::size_t worker_ = 0;
    double level_ = 0;
};

class Gdl final : public StaticScheduler {
public:
    Gdl(bool descendants, bool scarcity) : descendants_(descendants), scarcity_(scarcity) {}

    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        PartialSchedule schedule(view, Fill::append,
                                 {Message("the ready task and node with the highest generalised dynamic level are paired"),
                                  Message("- dynamic level")},
                                 log);
        median_ = medianSeconds(view.estimate);
        priorities_ = staticLevels(schedule.graph(), median_);
        terms_ = descendants_ ? descendantTerms(view, median_) : std::vector<double>(median_.size() * schedule.workers().size(), 0);
        ReadyTree ready(schedule, [](Time time) { return time.seconds(); });
        const auto enter = [&](TaskId task) { add(schedule, ready, task); };
        ReadyCount count(schedule.graph(), enter);
        while (ready.size() > 0 && !schedule.cancelled()) {
            HighestLevel highest(scarcity_);
            ready.search(highest);
            const TaskId task = highest.task();
            const NodeId node = schedule.workers()[highest.worker()];
            const Candidate chosen = schedule.candidate(task, node, schedule.dataReady(task, node));
            schedule.place(task, chosen, priorities_[task.index()], schedule.wants(task) ? scored(schedule, task) : std::span<Candidate>());
            ready.remove(task);
            schedule.eachTaken([&](NodeId taken) { ready.nodeTaken(taken); });
            count.placed(task, enter);
        }
        schedule.emit(placements);
    }

private:
    // The level on a worker without the start, positive.
    [[nodiscard]] double levelOf(TaskId task, std::size_t worker, Time duration) const {
        const std::size_t t = task.index();
        return priorities_[t] + (median_[t] - duration.seconds()) + terms_[t * workers_ + worker];
    }
    void add(const PartialSchedule& schedule, ReadyTree& ready, TaskId task) {
        workers_ = schedule.workers().size();
        schedule.dataReady(task, dataReady_);
        after_.assign(workers_, kNoLevel);
        least_.assign(workers_, kNoLevel);
        bool anywhere = false;
        double sum = 0;
        for (std::size_t p = 0; p < workers_; ++p) {
            const Time duration = schedule.estimate().computeTime(task, schedule.workers()[p]);
            if (duration.isNever() || dataReady_[p].isNever()) continue;
            anywhere = true;
            after_[p] = -levelOf(task, p, duration);
            least_[p] = dataReady_[p].seconds() + after_[p];
            sum += after_[p];
        }
        if (anywhere && schedule.canPlace(task)) ready.add(task, after_, least_, sum);
    }
    // Scores are negative levels. What is lost without the preferred node is the same on all nodes: it decides between tasks.
    [[nodiscard]] std::span<const Candidate> scored(PartialSchedule& schedule, TaskId task) const {
        const std::span<Candidate> options = schedule.candidates(task);
        for (std::size_t p = 0; p < options.size(); ++p)
            if (!options[p].finish.isNever())
                options[p].score = options[p].start.seconds() - levelOf(task, p, options[p].finish - options[p].start);
        const Candidate* best = smallestScore(options);
        double second = kNoLevel;
        for (const Candidate& option : options)
            if (&option != best && !option.finish.isNever()) second = std::min(second, option.score);
        if (!scarcity_ || second == kNoLevel) return options;
        const double lost = second - best->score;
        for (Candidate& option : options)
            if (!option.finish.isNever()) option.score -= lost;
        return options;
    }

    bool descendants_;
    bool scarcity_;
    std::size_t workers_ = 0;
    std::vector<double> median_;
    std::vector<double> terms_;
    std::vector<Time> dataReady_;
    std::vector<double> after_, least_;  // by worker
};

}  // namespace

SchedulerPtr makeGdl(bool descendants, bool scarcity) { return std::make_unique<Gdl>(descendants, scarcity); }

}  // namespace loom
