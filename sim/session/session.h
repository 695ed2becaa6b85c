// One call per answer: a resolved scenario in, a Run out.
#pragma once

#include <memory>
#include <optional>

#include "core/base/function.h"
#include "core/results/trace/run.h"
#include "sim/loop/control.h"

namespace loom {

// Called on the engine's thread once the run's scenario, plan and (still empty) trace are in place, so that a watcher
// can follow it while it grows.
using RunStarted = Function<void(RunPtr)>;

// The run of a scenario without a feature's constraints, which tells what they cost and doubles the time to simulate.
enum class Baseline : bool { skipped, simulated };

// Simulates in virtual time, as fast as possible. An Error only when the run cannot begin (unknown scheduler ...);
// a run that fails or is stuck is a Run with that outcome. `detail`: how much of it the trace keeps; the totals are
// always counted. Thread-safe for different scenarios and controls.
Result<RunPtr> simulate(ScenarioPtr scenario, RunControl& control, const RunStarted& started = {},
                        RecordDetail detail = RecordDetail::full, Baseline wanted = Baseline::simulated);

// The makespan (s) of a simulated run that keeps no records; an Error also when it does not finish.
Result<double> makespanOf(const ScenarioPtr& scenario, RunControl& control);

// The scenario without dependencies, if its workload's are only assumed from the order of its record; else null.
ScenarioPtr withoutAssumedDependencies(const Scenario& scenario);

// What a static scheduler decided by its own estimates.
struct Plan {
    std::vector<Placement> placements;
    std::optional<SearchReport> search;  // how it was found, if the scheduler searches
};
// Plans without simulating. Error for an online scheduler; an empty plan once `progress`, which may be null, is cancelled.
Result<Plan> planOnly(const Scenario& scenario, Progress* progress = nullptr);

// Asks `log` about every decision of the scenario's scheduler, in the order they are made, without keeping a trace: a static
// scheduler plans, an online one runs. A cancel through `control`, which the log may give, ends it early and is no Error.
Status watchDecisions(ScenarioPtr scenario, RunControl& control, DecisionLog& log);

}  // namespace loom
