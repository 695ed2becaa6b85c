// Several schedulers on the same cases, from what was asked to its report.
#pragma once

#include <string>
#include <vector>

#include "core/io/report/report.h"
#include "sim/features/studies/study/sweep_rows.h"
#include "sim/features/studies/study/sweep_study.h"
#include "sim/features/studies/sweep/contest.h"

namespace loom {

// The default schedulers of a comparison on a task graph.
inline constexpr const char* kComparedSchedulers = "fifo,round-robin,min-min,heft,peft";

struct ComparisonRequest {
    GridRequest grid;
    std::vector<std::string> platforms;  // empty: each input's own
    std::vector<std::string> systems;    // see system_comparison.h
    std::string rankBy = {};             // empty: the metric that suits all inputs, or else the makespan
};

// The request with the schedulers and systems of the input's key "comparison", if it names none and varies nothing else.
ComparisonRequest withSavedChoices(ComparisonRequest request, const std::vector<ScenarioInput>& inputs, const Caller& caller);
// Sets SweepPlan::rankBy of all sweeps.
Status chooseRankMetric(std::vector<SweepPlan>& sweeps, const ComparisonRequest& request, const Caller& caller);

// A sweep for each input and platform.
struct ComparisonPlan {
    std::vector<SweepPlan> sweeps;
    std::vector<std::string> inputs;  // label of each sweep's input
    std::string own = {};             // the scheduler with which the window opens the last input
};
Result<ComparisonPlan> planComparison(const std::vector<ScenarioInput>& inputs, const ComparisonRequest& request,
                                      const Caller& caller);

// One scenario on one platform under every scheduler, network and seed.
struct ComparedRound {
    const std::string& input;
    const SweepPlan& plan;
    const SweepResult& result;
    std::string own = {};  // as in ComparisonPlan
};
// The rounds up to the first cancelled one; later rounds have hardly begun.
std::vector<ComparedRound> roundsOf(const ComparisonPlan& plan, const std::vector<SweepResult>& results);

// Those that were dropped or killed under the first seed, which must have run.
double unfinishedTasksOf(const SweepRow& row);
// Warns where the schedulers drop or kill different numbers of tasks.
void warnOfUnequalWork(const std::vector<ComparedRound>& rounds, const Caller& caller);
Contest contestOf(const std::vector<ComparedRound>& rounds);
std::vector<SweptCase> sweptCases(const std::vector<ComparedRound>& rounds);
// With contestSection(), the data of `compare --json`. Rows name their input and platform where there are several rounds, and
// people see them only where there is one. `times` as in SweepTableOptions.
ReportSection comparisonSection(const std::vector<ComparedRound>& rounds, bool times);

}  // namespace loom
