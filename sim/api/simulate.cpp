#include "core/include/clusterloom/simulate.h"

#include <exception>
#include <utility>

#include "core/api/access.h"
#include "core/api/own_scheduler.h"
#include "core/schedule/own_schedulers.h"
#include "sim/api/watched_threads.h"
#include "sim/features/programs/external/external_run.h"
#include "sim/session/logged_run.h"
#include "sim/session/overrides.h"

namespace clusterloom {

namespace {

loom::RecordDetail detailOf(Recording recording) {
    if (recording == Recording::full) return loom::RecordDetail::full;
    return recording == Recording::tasks ? loom::RecordDetail::tasks : loom::RecordDetail::none;
}

// A run that is saved or exported must not name the scheduler that did not run.
loom::ScenarioPtr underSchedulerObject(const loom::Scenario& scenario) {
    auto renamed = std::make_shared<loom::Scenario>(scenario);
    renamed->file.scheduler = {std::string(loom::kOwnSchedulerPrefix) + "scheduler", {}};
    return renamed;
}

// A log of jobs gets the policy that the commands give it.
loom::ScenarioPtr underPolicyOfLog(const loom::ScenarioPtr& scenario, const ScenarioHistory& history) {
    if (!scenario->recorded || !scenario->report.cluster || scenario->graph->taskCount() > loom::kMaxJobsToFitPolicy)
        return scenario;
    loom::ScenarioInput log{history.source, {}, history.file, history.named, history.imports};
    if (!log.leavesSchedulerOpen({}) || !log.followJobLog({})) return scenario;
    const auto fitted = std::make_shared<loom::Scenario>(*scenario);
    fitted->file.scheduler = log.file->scheduler;
    return fitted;
}

// Resolves the scenario and lets `run` simulate it. What is thrown inside, for want of memory say, is an Error outside.
template <class Simulate>
Result<Run> answer(const Scenario& scenario, const RunOptions& options, Simulate&& run) {
    try {
        const Result<loom::ScenarioPtr> resolved = ScenarioAccess::resolved(scenario);
        if (!resolved) return resolved.error();
        loom::RunControl control;
        watchHere(control.progress, options.watcher, "simulating");
        const loom::Result<loom::RunPtr> made =
            run(underPolicyOfLog(*resolved, *ScenarioAccess::history(scenario)), control, detailOf(options.recording));
        if (control.progress.cancelled()) return stoppedError();
        if (!made) return errorOf(made.error());
        return RunAccess::made(*made, {ScenarioAccess::history(scenario)->source});
    } catch (const std::exception& thrown) {
        return Error{{}, "simulation", thrown.what()};
    }
}

}  // namespace

Result<Run> simulate(const Scenario& scenario) { return simulate(scenario, RunOptions{}); }
Result<Run> simulate(const Scenario& scenario, StaticScheduler& scheduler) { return simulate(scenario, scheduler, {}); }
Result<Run> simulate(const Scenario& scenario, OnlineScheduler& scheduler) { return simulate(scenario, scheduler, {}); }

Result<Run> simulate(const Scenario& scenario, const RunOptions& options) {
    return answer(scenario, options, [](const loom::ScenarioPtr& resolved, loom::RunControl& control, loom::RecordDetail detail) {
        return loom::simulate(resolved, control, {}, detail);
    });
}

Result<Run> simulate(const Scenario& scenario, StaticScheduler& scheduler, const RunOptions& options) {
    const auto run = [&](const loom::ScenarioPtr& resolved, loom::RunControl& control, loom::RecordDetail detail) {
        OwnStatic own(scheduler);
        return loom::simulateUnder(own, underSchedulerObject(*resolved), control, {}, detail, nullptr);
    };
    return answer(scenario, options, run);
}

Result<Run> simulate(const Scenario& scenario, OnlineScheduler& scheduler, const RunOptions& options) {
    const auto run = [&](const loom::ScenarioPtr& resolved, loom::RunControl& control,
                         loom::RecordDetail detail) -> loom::Result<loom::RunPtr> {
        OwnOnline own(scheduler);
        loom::Result<loom::RunPtr> made = loom::simulateUnder(own, underSchedulerObject(*resolved), control, {}, detail, nullptr);
        if (!made) return made;
        if (own.failure() != nullptr) return *own.failure();
        if ((*made)->outcome == loom::Outcome::stuck && own.leftWaiting() != nullptr) return *own.leftWaiting();
        return made;
    };
    return answer(scenario, options, run);
}

Result<Run> runExternal(const Scenario& scenario, const std::vector<std::string>& command, const std::string& logFolder,
                        const Watcher& watcher) {
    return answer(scenario, {Recording::full, watcher},
                  [&](const loom::ScenarioPtr& resolved, loom::RunControl& control, loom::RecordDetail) {
                      const loom::Result<loom::ExternalRun> made = loom::runExternal(*resolved, {command, logFolder}, control);
                      return made ? loom::Result<loom::RunPtr>(made->run) : made.error();
                  });
}

}  // namespace clusterloom
