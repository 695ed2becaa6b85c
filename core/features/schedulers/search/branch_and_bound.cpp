// Branch and bound over partial schedules. A state is a set of placed tasks; its children append one ready task to one node, in
// nondecreasing order of start, which reaches every semi-active schedule, so an optimal one too. Cut off are states whose bound
// is no shorter than the best plan, and states seen before. Bounds: the finish of every task at the earliest plus the longest
// path of shortest times behind it; the remaining work spread over the slots from when they are free, each at the best rate
// it has for any task; at the root, without transfers on equal nodes, Fernandez and Bussell, IEEE Trans. Computers C-22(8),
// 1973. All in multiples of the greatest common divisor of all times. Equal nodes that are empty (without transfers: in the
// same state) and equal tasks are tried once. The search starts from the best list schedule - and, without
// transfers, of list schedules by perturbed levels, for half the budget at most - and stops when the budget is spent; then the smallest
// bound of a state not looked into says how far the plan is from the optimum at most. O(budget (n + e + m log m)); more than 2000
// tasks, and nodes whose memory or devices run out before their slots, get the heuristics only.
#include <algorithm>
#include <cstdio>
#include <string>
#include <unordered_set>

#include "core/base/ranges.h"
#include "core/base/rng.h"
#include "core/base/stable_sort.h"
#include "core/features/schedulers/candidates.h"
#include "core/features/schedulers/makers.h"
#include "core/features/schedulers/search/exact_state.h"
#include "core/schedule/planning/gang_index.h"
#include "core/features/schedulers/rehearsal.h"
#include "core/schedule/search_report.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

constexpr std::size_t kMaxExactTasks = 2000;
constexpr std::uint64_t kExactStates = 1'000'000;       // where the user leaves it open, if they
constexpr std::uint64_t kMostLooks = 400'000'000;  // look at no more tasks on nodes and edges than this in all
constexpr std::uint64_t kMostRemembered = 20'000'000;  // where only a time is given: a gigabyte
constexpr std::uint64_t kMostProbed = 50'000;      // states of perturbed list schedules
constexpr std::size_t kMostTransfers = 50'000'000;  // edges x pairs of nodes that are looked at before the search

bool isSearchable(const Estimator& estimate) {
    const std::size_t m = estimate.workers().size();
    return estimate.graph().taskCount() <= kMaxExactTasks && estimate.graph().edgeCount() * m * m <= kMostTransfers;
}

std::uint64_t statesFor(const ExactProblem& problem) {
    const std::uint64_t looks = problem.graph.taskCount() * problem.m + problem.graph.edgeCount();
    return std::clamp<std::uint64_t>(kMostLooks / (looks + 1), 1000, kExactStates);
}

class Search {
public:
    Search(const ExactProblem& problem, const SearchBudget& budget, const SearchWatch& watch, const View& view, SearchReport& report)
        : problem_(problem), budget_(budget, statesFor(problem), watch), view_(view), report_(report), state_(problem) {}

    // The placements of a plan shorter than the report's, in order of start; empty if there is none or none was found.
    std::vector<ExactState::Option> run() {
        for (std::uint64_t i = 0; problem_.isFree && mayProbe(); ++i) probe(i);
        open_ = report_.makespan();
        explore(0, report_.bound);
        report_.bound = std::max(report_.bound, std::min(open_, report_.makespan()));
        return best_;
    }

private:
    [[nodiscard]] bool isSpent() const { return budget_.isSpent(report_.evaluations) || view_.cancelled(); }

    [[nodiscard]] bool mayProbe() const {
        return !report_.isOptimal() && report_.evaluations < kMostProbed && budget_.share(report_.evaluations) < 0.5 && !view_.cancelled();
    }

    // A list schedule by levels that are a little off. Without transfers on equal nodes one of many is often optimal.
    void probe(std::uint64_t number) {
        RandomStream random(view_.seed, Purpose::scheduler, number);
        const double spread = 0.05 * static_cast<double>(1 + number % 10);
        std::vector<double> levels(problem_.tail.size());
        for (const TaskId task : problem_.tasks)
            levels[task.index()] = (problem_.shortest[task.index()] + problem_.tail[task.index()]).seconds() *
                                   random.uniform(1 - spread, 1 + spread);
        std::vector<ExactState::Option> options;
        while (!state_.isComplete()) {
            state_.options(options);
            ++report_.evaluations;
            if (options.empty()) break;
            const auto earlier = [&](const ExactState::Option& a, const ExactState::Option& b) {
                return a.start != b.start ? a.start < b.start : levels[a.task.index()] > levels[b.task.index()];
            };
            state_.place(*std::min_element(options.begin(), options.end(), earlier));
        }
        if (state_.isComplete()) keep();
        while (!state_.placed().empty()) state_.undo();
    }
    // Keeps the complete schedule if it is the shortest yet.
    void keep() {
        if (state_.makespan() >= report_.makespan()) return;
        report_.offer(state_.makespan());
        best_ = state_.placed();
    }

    void explore(std::size_t depth, Time bound) {
        if (state_.isComplete()) return keep();
        if (children_.size() <= depth) children_.resize(depth + 1);
        evaluate(depth, bound);
        for (std::size_t i = 0; i < children_[depth].size(); ++i) {
            const ExactState::Option child = children_[depth][i];
            if (child.bound >= report_.makespan()) return;  // and so are those behind it
            // Out of budget the best leaf below is not known: its bound counts as open.
            if (isSpent()) {
                open_ = std::min(open_, child.bound);
                return;
            }
            state_.place(child);
            explore(depth + 1, child.bound);
            state_.undo();
            if (report_.makespan() <= report_.bound) return;
        }
    }
    // The children worth a look, the most promising first.
    void evaluate(std::size_t depth, Time parent) {
        std::vector<ExactState::Option>& children = children_[depth];
        state_.options(children);
        for (ExactState::Option& child : children) {
            child.bound = std::max(parent, problem_.rounded(child.finish + problem_.tail[child.task.index()]));
            if (child.bound >= report_.makespan() || isSpent()) continue;
            ++report_.evaluations;
            state_.place(child);
            child.bound = std::max(parent, state_.bound());
            if (child.bound < report_.makespan() && !state_.isComplete() && !seen_.insert(state_.print()).second)
                child.bound = Time::never();
            state_.undo();
        }
        ranges::erase_if(children, [&](const ExactState::Option& child) { return child.bound >= report_.makespan(); });
        const auto level = [&](const ExactState::Option& o) {
            return problem_.shortest[o.task.index()] + problem_.tail[o.task.index()];
        };
        std::sort(children.begin(), children.end(), [&](const ExactState::Option& a, const ExactState::Option& b) {
            if (a.bound != b.bound) return a.bound < b.bound;
            if (a.start != b.start) return a.start < b.start;
            if (level(a) != level(b)) return level(a) > level(b);
            if (a.finish != b.finish) return a.finish < b.finish;
            return a.task != b.task ? a.task < b.task : a.worker < b.worker;
        });
    }

    const ExactProblem& problem_;
    BudgetKeeper budget_;
    const View& view_;
    SearchReport& report_;
    ExactState state_;
    std::vector<std::vector<ExactState::Option>> children_;  // by depth
    std::unordered_set<ExactState::Print, ExactState::PrintHash> seen_;
    std::vector<ExactState::Option> best_;
    Time open_;  // the smallest bound of a state the budget left unexplored
};

class BranchAndBound final : public StaticScheduler, public ReportsSearch, public Watchable {
public:
    explicit BranchAndBound(const SearchBudget& budget) : budget_(budget) {
        if (budget_.seconds > 0 && budget_.evaluations == 0) budget_.evaluations = kMostRemembered;
    }

    [[nodiscard]] const SearchReport& report() const override { return report_; }

    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        report_ = {};
        priorities_.clear();
        const char* basic = isSearchable(view.estimate) ? "min-min+hlfet+etf+mcp" : "min-min";
        const StartingPlan start = bestListSchedule(view, budget_.hasBasicStart ? basic : "all");
        if (!start.placements.empty()) report_.offer(start.makespan);
        std::vector<std::pair<TaskId, NodeId>> order = inOrderOfStart(start.placements);
        if (view.cancelled()) return;
        if (isSearchable(view.estimate) && !order.empty()) {
            const ExactProblem problem(view.estimate);
            report_.bound = problem.bound();
            priorities_.assign(problem.tail.size(), 0);
            for (const TaskId task : problem.tasks)
                priorities_[task.index()] = (problem.shortest[task.index()] + problem.tail[task.index()]).seconds();
            // The search counts cores alone, and begins with idle nodes.
            if (!report_.isOptimal() && view.earlier == nullptr && !PartialSchedule(view, Fill::append, {}, nullptr).isScarce()) {
                const std::vector<ExactState::Option> best = Search(problem, budget_, watch_, view, report_).run();
                if (!best.empty()) order.clear();
                for (const ExactState::Option& option : best) order.emplace_back(option.task, problem.workers[option.worker]);
            }
        }
        const Message rule = sentence();
        // An order and first nodes do not give a plan back that has gangs or tasks of several parts.
        if (hasGangs(view.estimate.graph()) || (start.placements.size() > order.size() && !budget_.hasBasicStart))
            return planAs(*start.maker.scheduler, view, placements, Message("%1: ", {rule}), log);
        PartialSchedule schedule(view, Fill::append, {rule, Text("EST")}, log);
        for (const auto& [task, node] : order) {
            std::span<Candidate> options;
            const Candidate chosen = schedule.candidate(task, node, schedule.dataReady(task, node));
            if (schedule.wants(task)) scoredByStart(options = schedule.candidates(task));
            schedule.place(task, chosen, priorities_.empty() ? 0 : priorities_[task.index()], options);
        }
        schedule.emit(placements);
        // Cores that the search left idle may have let tasks begin earlier.
        Time end = Time::zero();
        for (const Placement& placement : placements) end = std::max(end, placement.finish);
        if (!placements.empty()) report_.offer(end);
    }

private:
    static std::vector<std::pair<TaskId, NodeId>> inOrderOfStart(std::vector<Placement> plan) {
        stableSort(plan, [](const Placement& a, const Placement& b) { return a.start < b.start; });
        std::vector<std::pair<TaskId, NodeId>> order;
        for (const Placement& placement : plan)  // one for each part of a task
            if (order.empty() || order.back().first != placement.task) order.emplace_back(placement.task, placement.node);
        return order;
    }
    [[nodiscard]] Message sentence() const {
        const Message spent = Message("%1 states", {report_.evaluations});
        if (report_.isOptimal()) return Message("part of a schedule that is optimal by the estimates, proved after %1", {spent});
        if (report_.bound == Time::zero())
            return Message("part of the best heuristic schedule, as the graph is too large to search");
        char gap[32];
        std::snprintf(gap, sizeof gap, "%.2f", report_.gap() * 100);
        return Message("part of the shortest schedule found in %1; none is shorter by more than %2 % of the bound", {spent, gap});
    }

    SearchBudget budget_;
    SearchReport report_;
};

}  // namespace

SchedulerPtr makeBranchAndBound(const SearchBudget& budget) { return std::make_unique<BranchAndBound>(budget); }

}  // namespace loom
