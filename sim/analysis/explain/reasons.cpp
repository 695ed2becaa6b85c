#include "sim/analysis/explain/reasons.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/scenario/scheduler_choice.h"
#include "core/schedule/own_schedulers.h"
#include "core/schedule/python_files.h"
#include "sim/session/logged_run.h"

namespace loom {

namespace {

class TaskLog final : public RunLog {
public:
    // After `enough` decisions it stops the run through `control`, unless that is null.
    explicit TaskLog(TaskId task, std::size_t enough = 0, RunControl* control = nullptr)
        : task_(task), enough_(enough), control_(control) {}
    [[nodiscard]] bool wants(TaskId task) const override { return task == task_; }
    void record(Decision decision) override { add({std::move(decision), now_, false}); }
    void moment(Time now) override { now_ = now; }
    [[nodiscard]] TaskId follows() const override { return task_; }
    void held(const Hold& hold) override {
        if (!holds_.empty() && hold.repeats(holds_.back()) && (made_.empty() || made_.back().at < holds_.back().at)) return;
        holds_.push_back(hold);
        holds_.back().at = now_;
    }
    void recovered(Decision decision) override { add({std::move(decision), now_, true}); }
    void secondAttempt(const Decision& decision) override { seconds_.push_back({decision, now_, false}); }
    std::vector<MadeDecision> takeSecondAttempts() { return std::move(seconds_); }
    std::vector<Hold> takeHolds() { return std::move(holds_); }
    std::vector<MadeDecision> take() { return std::move(made_); }

private:
    void add(MadeDecision made) {
        made_.push_back(std::move(made));
        if (control_ != nullptr && made_.size() >= enough_) control_->progress.cancel();
    }

    TaskId task_;
    std::size_t enough_;
    RunControl* control_;
    Time now_ = Time::zero();
    std::vector<MadeDecision> made_, seconds_;
    std::vector<Hold> holds_;
};

}  // namespace

Result<TaskReasons> explainTask(const Run& run, TaskId task, RunControl& control) {
    TaskReasons reasons;
    reasons.steps = taskAccount(run, task);
    reasons.way = taskHistory(run, task);
    if (run.world == WorldKind::real || run.scenario->system != nullptr) return reasons;  // a system records its reasons
    // A program's own scheduler cannot be asked again.
    const OwnSchedulers* own = run.scenario->file.ownSchedulers.get();
    if (ranges::any_of(schedulersInUse(run.scenario->file), namesOwnScheduler) && !(own != nullptr && own->isRepeatable))
        return reasons;
    if (ranges::any_of(schedulersInUse(run.scenario->file), [](const Spec& each) { return namesPython(each.name); }))
        return reasons;
    const auto known = ranges::count_if(
        reasons.steps, [](const TaskStep& step) { return step.event == TaskEvent::placed || step.event == TaskEvent::refused; });
    const auto placements = static_cast<std::size_t>(std::max<std::ptrdiff_t>(known, 1));
    // Placing a speculative attempt leaves no record to count, so such a run is repeated to its end.
    const bool doubled = ranges::any_of(reasons.way, &TaskMoment::beside);
    TaskLog log(task, placements, doubled ? nullptr : &control);
    // A plan that was kept needs no run.
    if (!doubled && !run.plan.empty() && placements <= 1 && run.scenario->members.empty() &&
        run.scenario->graph->additions().empty()) {
        if (const Status watched = watchDecisions(run.scenario, control, log); !watched) return watched.error();
    } else if (const Result<RunPtr> again = simulateLogged(run.scenario, control, {}, RecordDetail::none, &log); !again) {
        return again.error();
    }
    reasons.decisions = log.take();
    reasons.secondAttempts = log.takeSecondAttempts();
    reasons.holds = log.takeHolds();
    return reasons;
}

Result<ExplainedRun> explainScenario(const ScenarioPtr& scenario, TaskId task, RunControl& control) {
    TaskLog log(task);
    const Result<RunPtr> run = simulateLogged(scenario, control, {}, RecordDetail::full, &log);
    if (!run) return run.error();
    return ExplainedRun{
        *run, {log.take(), taskAccount(**run, task), log.takeSecondAttempts(), taskHistory(**run, task), {}, log.takeHolds()}};
}

}  // namespace loom
