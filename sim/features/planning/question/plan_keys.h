// The terms of a question, as the scenario's key "plan" and the options state them.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/units.h"
#include "core/scenario/variation.h"
#include "sim/features/studies/sweep/axis.h"

namespace loom {

inline constexpr const char* kPlanEnd = "makespan";
inline constexpr const char* kPlanAccuracy = "system.accuracy";
// The cost is the run's bill. Without one, it follows from the price of a node for an hour, or else is in node-hours.
inline constexpr const char* kPlanCost = "cost";
// The same for a month of a steady load.
inline constexpr const char* kPlanMonthlyCost = "monthlyCost";

// As a path of the planner it puts every workload under the scheduler.
inline constexpr const char* kPlanScheduler = "scheduler";
// Stands under "minimise" if a request names nothing, and means PlanQuestion::costMeasure(). "cost" is always a run's bill.
inline constexpr const char* kDefaultObjective = "default cost";
// The members of the key "plan" that hold an answer.
inline constexpr const char* kKeptAnswerKeys[]{"answer", "result", "seeds", "version"};
// Stands under "version" in the scenario from which the window draws the command line's report. The window then gives the
// purchase that is under "answer", or fails.
inline constexpr const char* kVersionOfReport = "report";

using PlanPoint = std::vector<Setting>;
using PlanKeys = std::map<std::string, std::string>;

// An empty value states nothing.
inline bool statesKey(const PlanKeys& keys, const char* key) { return keys.contains(key) && !keys.at(key).empty(); }

// Several goals or axes are one text with semicolons between them; those in brackets belong to a value.
std::vector<std::string> splitAtSemicolons(std::string_view text);
// Such a text with another goal at that place; an empty one removes it.
std::string withGoalAt(std::string_view goals, std::size_t index, const std::string& goal);
// As parseAxis; "nodes", "cores", "mttf" and the like stand for the paths of the cluster.
Result<Axis> parsePlanAxis(std::string_view text);
// "PATH=a,b,c".
std::string axisText(const std::string& path, const std::vector<std::string>& values);

// `point` with `changes` in the place of settings of the same path, or behind them.
PlanPoint changedPoint(PlanPoint point, const PlanPoint& changes);
// The quantity that the point sets at `path`; `otherwise` where it sets none.
double quantityAt(const PlanPoint& point, std::string_view path, Dimension dimension, double otherwise);
// A number as a setting's value, and back; NaN for other text.
std::string settingText(double value);
double settingNumber(const std::string& text);

// Release 1.9.0 kept a question's default objective as "cost", even where that was the monthly cost.
bool keptDefaultAsCost(const PlanKeys& plan);
bool asksPeople(const ScenarioFile& file);

}  // namespace loom
