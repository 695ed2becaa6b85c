// An algorithm portfolio after Huberman, Lukose, Hogg, Science 275, 1997: every candidate plans on the estimates, the shortest
// plan is taken, the first on a tie. Costs as much as all candidates together, so of "all" those that compare every pair of task and
// node are left out of large graphs.
#include "core/features/schedulers/candidates.h"
#include "core/features/schedulers/makers.h"
#include "core/features/schedulers/plan_bounds.h"
#include "core/features/schedulers/rehearsal.h"
#include "core/schedule/search_report.h"
#include "core/schedule/planning/static_scheduler.h"

namespace loom {

namespace {

constexpr std::size_t kMostPairedTasks = 3000;

class Portfolio final : public Scheduler, public ReportsSearch, public Watchable {
public:
    Portfolio(std::vector<NamedScheduler> candidates, bool isNamed) : candidates_(std::move(candidates)), isNamed_(isNamed) {}

    [[nodiscard]] bool isStatic() const override { return true; }
    [[nodiscard]] std::vector<double> priorities() const override { return priorities_; }
    [[nodiscard]] const SearchReport& report() const override { return report_; }

    void plan(const View& view, std::vector<Placement>& placements, DecisionLog* log) override {
        report_ = {};
        report_.bound = PlanBounds(view.estimate).least;
        const NamedScheduler* winner = &candidates_.front();
        std::vector<Placement> shortest;
        const bool large = view.estimate.graph().taskCount() > kMostPairedTasks;
        if (watch_.progress != nullptr) watch_.progress->begin(candidates_.size());
        for (const NamedScheduler& candidate : candidates_) {
            if (watch_.progress != nullptr) watch_.progress->advanceTo(static_cast<std::uint64_t>(&candidate - candidates_.data()));
            if (candidate.comparesPairs && large && !isNamed_) continue;
            Rehearsal plan = rehearse(*candidate.scheduler, view);
            if (view.cancelled()) return;
            ++report_.evaluations;
            if (plan.makespan < report_.makespan()) {
                winner = &candidate;
                shortest.swap(plan.placements);
            }
            report_.offer(plan.makespan);
        }
        const Message prefix = Message("%1 makes the shortest of %2 plans: ", {winner->name, report_.evaluations});
        if (log == nullptr) placements.insert(placements.end(), shortest.begin(), shortest.end());
        else planAs(*winner->scheduler, view, placements, prefix, log);
        priorities_ = winner->scheduler->priorities();
    }

private:
    std::vector<NamedScheduler> candidates_;
    bool isNamed_;  // by the user: then every one of them plans
    SearchReport report_;
    std::vector<double> priorities_;
};

}  // namespace

Result<SchedulerPtr> makePortfolio(const std::string& of) {
    Result<std::vector<NamedScheduler>> candidates = schedulersOf(of);
    if (!candidates) return candidates.error();
    return SchedulerPtr(std::make_unique<Portfolio>(std::move(*candidates), of != "all"));
}

}  // namespace loom
