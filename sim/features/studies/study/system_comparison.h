// One job under several systems, and beside them under schedulers that have no overheads.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "sim/features/studies/study/comparison.h"

namespace loom {

// Whether the systems of this System::family have people do the work, whom no scheduler can stand in for.
inline bool employsPeople(std::string_view family) { return family == "people"; }

// Whether systems are named, or no schedulers are and the scenario has a system.
bool comparesSystems(const ScenarioInput& first, const ComparisonRequest& request);

struct SystemEntrant {
    std::string name;
    std::string system, scheduler;  // one of the two is empty
};

struct ComparedMeasure {
    std::string name, title;
};

struct SystemComparison {
    std::vector<SystemEntrant> entrants;                       // the entrants that can run the job
    std::vector<SweepPlan> sweeps;                             // one per entrant
    std::vector<std::pair<std::string, std::string>> refused;  // the names of the others, and why
    std::vector<ComparedMeasure> measures;
    Message unequalFailures{}, omittedFaults{};  // sentences, of which at most one is not empty
};

// Without systems, or for "all", those that run jobs of this kind take part. An Error where none can run it.
Result<SystemComparison> planSystemComparison(const std::vector<ScenarioInput>& inputs, const ComparisonRequest& request,
                                              const Caller& caller);
void warnOfRefused(const SystemComparison& plan, const Caller& caller);
// The object of `compare --systems --json`; `times` as in SweepTableOptions.
ReportValue systemComparisonData(const SystemComparison& plan, const std::vector<SweepResult>& results, bool times);

}  // namespace loom
