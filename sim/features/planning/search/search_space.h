// A question as it applies to its subject: the goals, and the configurations to search. A configuration, one cell of the grid, is
// one combination of the varied values.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/systems/system.h"
#include "sim/features/planning/question/purchase_terms.h"
#include "sim/features/planning/subject/default_question.h"
#include "sim/features/planning/subject/goal.h"
#include "sim/features/studies/sweep/axis.h"

namespace loom {

inline constexpr const char* kAutoscalerMinimum = "autoscaler.min";
inline constexpr std::size_t kMaxPlanCells = 100'000, kMaxRunsOfCell = 10'000;

struct PlanQuestion {
    PlanSubjectPtr subject{};
    std::vector<PlanGoal> goals{};  // at least one; a run must meet all
    double share = 0.95;            // share of the runs that must meet the goals
    // Its mean is minimised. None: the answer is the least value of the first axis that is enough.
    std::optional<PlanMeasure> objective{};
    bool byPrices = false;  // a cost is the metric `cost` times `price`, not node-hours times `price`
    double price = 1;
    std::string currency{};  // empty: costs are node-hours
    std::optional<WallTime> begins{};
    PlanPoint settings{};       // of every configuration
    std::vector<Axis> axes{};   // at least one, unless the configurations are listed
    bool fillsSizes = false;    // the one axis is a range of sizes, and those next to the answer are tried too
    bool growsSizes = false;    // that range was not stated, so it grows as far as the bounds suggest
    std::size_t leastRuns = 1;  // runs before a configuration may be dropped
    std::size_t maxRuns = 1000;
    std::size_t affordableRuns = SIZE_MAX;  // of the search; see PlanSubject::affordableRuns. Stating the runs lifts it.
    std::size_t usualBudget = SIZE_MAX;     // the same if the runs were not stated
    std::vector<PlanPoint> listed{};        // the configurations, in the place of a grid; they need an objective
    std::vector<PlanMeasure> observed{};    // metrics that outcomes report besides those of the goals
    bool assumesGoals = false;              // neither the user nor the scenario has stated them
    bool assumesErrorGoal = false;          // the last goal is SystemPlan::errorGoal
    // The system's resources that the search has enlarged, with their new sizes. `settings` has them too.
    std::vector<SystemResource> enlarged{};
    std::optional<PurchaseTerms> purchase{};  // offers are compared in place of the sizes on the axis
    bool statesRuns = false;                  // `maxRuns` is the user's
    bool spellsOutMetrics = false;            // sentences have the titles of metrics, and not the names that a command takes

    [[nodiscard]] Message titleOf(const PlanMeasure& measure) const;
    [[nodiscard]] std::span<const PlanGoal> statedGoals() const {
        return {goals.data(), goals.size() - (assumesErrorGoal ? 1 : 0)};
    }
    [[nodiscard]] bool limitsEnd() const;
    // Whether costs are compared by the month: the load is steady, and no goal makes it one job with an end.
    [[nodiscard]] bool countsMonths() const { return subject->isSteadyLoad && !limitsEnd(); }
    [[nodiscard]] PlanMeasure costMeasure() const { return {countsMonths() ? kPlanMonthlyCost : kPlanCost, MeasureUnit::number}; }
    [[nodiscard]] std::size_t cellCount() const;
    // The `leastRuns` of a plan that shows a row for each configuration, on the command line and in the window.
    [[nodiscard]] std::size_t runsOfRow() const;
    // The varied values of a configuration; in a grid, one per axis.
    [[nodiscard]] PlanPoint varied(std::size_t cell) const;
    // Of a grid: how many configurations lie between two neighbours on an axis, and the place of a configuration's value on it.
    [[nodiscard]] std::size_t strideOfAxis(std::size_t axis) const;
    [[nodiscard]] std::size_t indexOnAxis(std::size_t axis, std::size_t cell) const {
        return cell / strideOfAxis(axis) % axes[axis].values.size();
    }
    // The axis of the number of nodes; null without one.
    [[nodiscard]] const Axis* sizeAxis() const;
    // The size of a mixed cluster is varied. If jobs wait in it, the last of `observed` is the mean wait of those that the goals
    // are for.
    [[nodiscard]] bool choosesKinds() const;
    // A queue on several kinds of nodes loses none of them, unless the question asks for fewer or for busier nodes.
    [[nodiscard]] bool keepsTodaysNodes() const;
    // 0 if no goal is about the metric.
    [[nodiscard]] double limitOn(const PlanMeasure& measure) const {
        for (const PlanGoal& goal : goals)
            if (goal.measure == measure) return goal.limit;
        return 0;
    }
    [[nodiscard]] bool variesOnlyNodes() const { return axes.size() == 1 && axes[0].path == kClusterNodes; }
    [[nodiscard]] bool variesOnlyMinimum() const { return axes.size() == 1 && axes[0].path == kAutoscalerMinimum; }
    // Its one axis is the demand on a log, and the answer is the most that the cluster bears.
    [[nodiscard]] bool variesOnlyDemand() const;
    // `settings`, with `varied` in their place or behind them.
    [[nodiscard]] PlanPoint pointWith(const PlanPoint& varied) const;
    // The goal whose metric charts and the frontier show as time; null: they show the time that the kind of work names.
    [[nodiscard]] const PlanGoal* timeGoal() const;
    [[nodiscard]] PlanMeasure timeMeasure() const;
    // Whether a goal for this metric is a time of day.
    [[nodiscard]] bool showsOnClock(const PlanMeasure& measure) const;
};

// An error has "goals" as its place.
Status addGoals(const std::vector<std::string>& texts, PlanQuestion& question);

// Reads the members that resources/manual/reference/scenario-keys.md lists. An error's place is the member's name. A question
// about people has no axis unless one is varied. Trying each varied value may take long; cancelling `progress` ends it with an
// error.
Result<PlanQuestion> planQuestionOf(const PlanKeys& keys, const PlanSubjectPtr& subject, const Progress* progress = nullptr);

}  // namespace loom
