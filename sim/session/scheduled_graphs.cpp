#include "sim/session/scheduled_graphs.h"
#include "core/schedule/hold.h"

#include <cstddef>
#include <utility>

#include "core/base/ranges.h"
#include "core/scenario/operations/billing_tariff.h"
#include "core/scenario/workload/shapes_in_use.h"
#include "core/schedule/group_rule.h"
#include "core/schedule/planning/piece_plans.h"
#include "core/schedule/search_budget.h"
#include "sim/loop/clocks.h"
#include "sim/session/open_scheduler.h"

namespace loom {

namespace {

// Renumbers tasks, because the log knows them by their numbers in the combined graph.
class MemberLog final : public RunLog {
public:
    MemberLog(RunLog& log, std::uint32_t firstTask) : log_(&log), firstTask_(firstTask) {}
    [[nodiscard]] bool wants(TaskId task) const override { return log_->wants(outside(task)); }
    void record(Decision decision) override { log_->record(renumbered(std::move(decision))); }
    void moment(Time now) override { log_->moment(now); }
    [[nodiscard]] TaskId follows() const override {
        const TaskId task = log_->follows();
        return task.valid() && task.value >= firstTask_ ? TaskId(task.value - firstTask_) : TaskId::none();
    }
    void held(const Hold& hold) override {
        Hold told = hold;
        if (told.other.valid()) told.other = outside(told.other);
        log_->held(told);
    }
    void secondAttempt(const Decision& decision) override { log_->secondAttempt(renumbered(decision)); }
    void recovered(Decision decision) override { log_->recovered(renumbered(std::move(decision))); }

private:
    [[nodiscard]] TaskId outside(TaskId task) const { return TaskId(task.value + firstTask_); }
    [[nodiscard]] Decision renumbered(Decision decision) const {
        decision.task = outside(decision.task);
        return decision;
    }

    RunLog* log_;
    std::uint32_t firstTask_;
};

}  // namespace

Result<ScheduledGraphs> ScheduledGraphs::open(const Scenario& scenario, Scheduler* own, RunLog* log, Progress* progress) {
    ScheduledGraphs all(scenario, progress);
    if (scenario.system != nullptr && own != nullptr)
        return failureAt("system", "a system places its tasks itself, and takes no scheduler object");
    if (scenario.system != nullptr) return all;
    if (scenario.members.empty())
        all.graphs_.push_back({scenario.estimator(), &scenario.file.scheduler, coordinatorOptions(scenario)});
    for (std::size_t i = 0; i < scenario.members.size(); ++i) all.addMember(i, log);
    bool ownIsTaken = false;
    for (Graph& graph : all.graphs_) {
        graph.options.log = graph.log ? graph.log.get() : log;
        graph.options.progress = progress;
        if (own != nullptr && graph.spec == &scenario.file.scheduler) {
            if (std::exchange(ownIsTaken, true))
                return failureAt("workloads", "a scheduler object serves one workload; give the others a \"scheduler\"");
            graph.scheduler = own;
            continue;
        }
        Result<std::unique_ptr<Scheduler>> opened =
            openScheduler(*graph.spec, scenario.file.baseFolder, scenario.file.ownSchedulers.get());
        if (!opened) return opened.error();
        graph.opened = std::move(*opened);
        graph.scheduler = graph.opened.get();
    }
    if (own != nullptr && !ownIsTaken)
        return failureAt("workloads", "every workload has a \"scheduler\"; none is left for the scheduler object");
    for (Graph& graph : all.graphs_) {
        if (graph.scheduler->replans())
            if (const Message obstacle = obstacleToReplanning(graph.estimate.graph(), scenario); !obstacle.empty())
                return failureAt("scheduler", "'replans' cannot be used with %1", {obstacle});
        if (!graph.scheduler->forgoesRunTimes() || !graph.estimate.isExact()) continue;
        Scenario blind = scenario;  // it shares the graph and the platform, to which the estimator refers
        blind.file.information = {"blind", {}};
        graph.estimate = blind.estimatorOf(graph.estimate.graph());
    }
    return all;
}

void ScheduledGraphs::addMember(std::size_t index, RunLog* log) {
    const GraphMember& member = scenario_->members[index];
    const WorkloadSpec& spec = scenario_->file.workloads[index];
    graphs_.push_back({scenario_->estimatorOf(*member.graph), spec.scheduler ? &*spec.scheduler : &scenario_->file.scheduler,
                       coordinatorOptions(*scenario_, index)});
    if (log != nullptr) graphs_.back().log = std::make_unique<MemberLog>(*log, member.firstTask);
}

const Spec* ScheduledGraphs::online() const {
    if (scenario_->file.system) return &*scenario_->file.system;
    for (const Graph& graph : graphs_)
        if (!graph.scheduler->isStatic()) return graph.spec;
    return nullptr;
}

const Spec* ScheduledGraphs::planner() const {
    for (const Graph& graph : graphs_)
        if (graph.scheduler->isStatic()) return graph.spec;
    return nullptr;
}

Result<Plan> ScheduledGraphs::planOf(const Graph& graph) const {
    Scheduler& scheduler = *graph.scheduler;
    if (!scheduler.isStatic() || graph.estimate.graph().taskCount() == 0) return Plan{};
    watchSearch(scheduler, {threadSeconds, progress_});
    const std::vector<NodeView> nodes = idleViews(*scenario_->platform);
    Plan plan;
    View view{graph.estimate, Time::zero(), {}, nodes, nullptr, scenario_->file.seed, nullptr, progress_};
    view.tariff = graph.options.tariff;
    planPieces(scheduler, view, plan.placements, graph.options.log);
    if (Progress::cancelled(progress_)) return Plan{};  // cut short, whatever stands in it
    if (const Error* error = scheduler.failure()) return *error;
    if (const SearchReport* report = searchReport(scheduler)) plan.search = *report;
    return plan;
}

Result<Plan> ScheduledGraphs::plan() {
    if (graphs_.empty()) return Plan{};
    if (scenario_->members.empty()) return planOf(graphs_.front());
    Plan all;
    for (std::size_t i = 0; i < graphs_.size(); ++i) {
        Result<Plan> own = planOf(graphs_[i]);
        if (!own || Progress::cancelled(progress_)) return own;
        graphs_[i].plan = std::move(own->placements);
        for (Placement placement : graphs_[i].plan) {
            placement.task.value += scenario_->members[i].firstTask;
            all.placements.push_back(placement);
        }
    }
    return all;
}

std::vector<ScheduledGraph> ScheduledGraphs::graphs(std::span<const Placement> placements) const {
    std::vector<ScheduledGraph> all;
    all.reserve(graphs_.size());
    for (const Graph& graph : graphs_)
        all.push_back({graph.estimate, *graph.scheduler, scenario_->members.empty() ? placements : graph.plan, graph.options});
    return all;
}

}  // namespace loom
