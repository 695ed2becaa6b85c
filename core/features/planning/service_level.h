// What each kind of work needs of its cluster, and how a run can fall short of that. A planner knows no kind of work but through
// this. A system declares its part in its SystemPlan, and any other feature in its ResultHooks.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/results/measures/measures.h"
#include "core/results/measures/service_needs.h"

namespace loom {

inline constexpr const char* kQueueWait = "p95(wait)";

// A limit on a time that follows from its value on today's cluster.
struct RelativeGoal {
    const char* metric = "makespan";
    std::string wording = "end within ";  // the goal's text up to its limit
    double today = 0;                     // s
    double factor = 1.05;                 // the limit over `today`
    double least = 0;                     // s, the lowest limit
};

// The goals of a plan for which the user gives none. At least one of `stated` and `relative` is set.
struct DefaultGoals {
    std::string stated{};  // separated by semicolons
    std::optional<RelativeGoal> relative{};
    const char* time = "makespan";  // the metric by which configurations are compared where no goal is a time
};
// The run must have the records of its tasks.
DefaultGoals defaultGoalsOf(const RunMeasures& today);

// Whether the work is jobs, and enough of them for a percentile of their waits.
bool isPlannedByWaits(const Scenario& scenario);
// Of a steady load, the time in s whose work the run contains. None for work that is done once.
std::optional<double> loadPeriodOf(const RunMeasures& measures);

struct Shortcoming {
    const char* metric = "";  // a goal on this metric says how much of it the user accepts; may be empty
    Message clause{};
};
// Missed deadlines, dropped work, an overloaded system and broken rules.
std::vector<Shortcoming> shortcomingsOf(const RunMeasures& measures);
// The least detail of records at which all of them are found, and the load of the links.
RecordDetail detailForShortcomings(const Scenario& scenario);

}  // namespace loom
