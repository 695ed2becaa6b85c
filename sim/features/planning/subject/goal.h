// What a run must achieve, read from what people type.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "core/io/text/due_time.h"
#include "core/io/text/goal_parts.h"
#include "core/scenario/operations/money_amount.h"
#include "sim/features/planning/subject/calibrate/model_error.h"
#include "sim/features/planning/subject/subject.h"

namespace loom {

struct PlanMeasure {
    std::string name{};  // as RunMeasures or parseGroupMetric() takes it, or kPlanCost
    MeasureUnit unit{};
    bool complement = false;  // 1 minus a share: minimising that raises the share
    ModelError error{};       // goals are judged by what it predicts from the simulated value
    [[nodiscard]] bool isMonthlyCost() const { return name == kPlanMonthlyCost; }
    [[nodiscard]] bool isCost() const { return name == kPlanCost || isMonthlyCost(); }
    [[nodiscard]] bool isEnd() const { return name == kPlanEnd; }
    [[nodiscard]] bool isTime() const { return !isCost() && unit == MeasureUnit::seconds; }
    friend bool operator==(const PlanMeasure&, const PlanMeasure&) = default;
};
// Finds a metric by name, in any letter case; "end" is the makespan. The error names the nearest metric.
Result<PlanMeasure> planMeasureOf(std::string_view word, const PlanSubject& subject);

struct PlanGoal {
    PlanMeasure measure{};
    GoalRelation relation = GoalRelation::atMost;
    double limit = 0;                        // SI base unit; a time on the clock is in s from the beginning
    std::string clock{};                     // the limit as the clock shows it, "6:00"; empty: it is no time on the clock
    [[nodiscard]] const char* sign() const;  // of the relation, such as "<="
    // NaN meets no goal.
    [[nodiscard]] bool isMetBy(double value) const;
    [[nodiscard]] bool wantsLess() const { return relation <= GoalRelation::equal; }
    [[nodiscard]] bool isDeadline() const { return measure.isEnd() && relation <= GoalRelation::atMost; }
    [[nodiscard]] bool wantsBusyCores() const { return measure.name == "utilisation" && !wantsLess(); }
    // Whether a run of this length must miss the goal.
    [[nodiscard]] bool endsBefore(double seconds) const { return measure.isEnd() && wantsLess() && limit < seconds; }
    friend bool operator==(const PlanGoal&, const PlanGoal&) = default;
};

// "p95(wait) < 10 min", "end before 06:00", "cost <= 50 EUR", "missedDeadlines below 1 %", "utilisation at least 80 %".
// `currency` is that of costs; empty: they are node-hours.
Result<PlanGoal> parsePlanGoal(std::string_view text, const PlanSubject& subject, std::optional<WallTime> begins,
                               const std::string& currency);

// The goal with another limit, as parsePlanGoal() reads it.
std::string goalText(const PlanGoal& goal, double limit);
// The goal with that as its limit. A time on the clock needs `begins`.
Result<PlanGoal> withDueTime(PlanGoal goal, const DueTime& due, std::optional<WallTime> begins);

// "6:00", without a leading zero and without seconds.
std::string clockFace(WallTime time);
// When work ends that takes so long.
std::string finishTimeText(WallTime begins, double seconds);
// The same of a deadline, in s from `begins`; empty where it is more than a day away or no whole minute.
std::string clockOfDeadline(WallTime begins, double deadline);

}  // namespace loom
