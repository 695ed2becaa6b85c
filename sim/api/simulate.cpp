#include "include/clusterloom/simulate.h"

#include <exception>
#include <utility>

#include "core/api/access.h"
#include "core/api/own_scheduler.h"
#include "sim/session/logged_run.h"

namespace clusterloom {

namespace {

// Resolves the scenario and lets `run` simulate it. What is thrown inside, for want of memory say, is an Error outside.
template <class Simulate>
Result<Run> answer(const Scenario& scenario, Simulate&& run) {
    try {
        const Result<loom::ScenarioPtr> resolved = ScenarioAccess::resolved(scenario);
        if (!resolved) return resolved.error();
        const loom::Result<loom::RunPtr> made = run(*resolved);
        if (!made) return errorOf(made.error());
        return RunAccess::made(*made);
    } catch (const std::exception& thrown) {
        return Error{{}, "simulation", thrown.what()};
    }
}

}  // namespace

Result<Run> simulate(const Scenario& scenario) {
    return answer(scenario, [](const loom::ScenarioPtr& resolved) {
        loom::RunControl control;
        return loom::simulate(resolved, control);
    });
}

Result<Run> simulate(const Scenario& scenario, StaticScheduler& scheduler) {
    return answer(scenario, [&](const loom::ScenarioPtr& resolved) {
        loom::RunControl control;
        OwnStatic own(scheduler);
        return loom::simulateUnder(own, resolved, control, {}, loom::RecordDetail::full, nullptr);
    });
}

Result<Run> simulate(const Scenario& scenario, OnlineScheduler& scheduler) {
    return answer(scenario, [&](const loom::ScenarioPtr& resolved) -> loom::Result<loom::RunPtr> {
        loom::RunControl control;
        OwnOnline own(scheduler);
        loom::Result<loom::RunPtr> run = loom::simulateUnder(own, resolved, control, {}, loom::RecordDetail::full, nullptr);
        if (!run) return run;
        if (own.failure() != nullptr) return *own.failure();
        if ((*run)->outcome == loom::Outcome::stuck && own.leftWaiting() != nullptr) return *own.leftWaiting();
        return run;
    });
}

}  // namespace clusterloom
