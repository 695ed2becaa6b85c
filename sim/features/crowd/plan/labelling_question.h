// What the planner is asked about a job that people label.
#pragma once

#include <cstddef>
#include <cstdint>

#include "sim/features/planning/search/outcome.h"

namespace loom {

// The places in PlanQuestion::observed.
enum class ConfigMetric : std::uint8_t { accuracy, cost, end, answersPerItem, modelLabelled };
[[nodiscard]] inline const ObservedOutcome& figureOf(const PlanOutcome& outcome, ConfigMetric figure) {
    return outcome.observed[static_cast<std::size_t>(figure)];
}

// Reads the members that resources/manual/reference/scenario-keys.md lists. An error's place is the member's name. It always has
// an objective: the cost, or without a goal for the accuracy the share of wrong labels. Its axes are what the planner does not
// search.
Result<PlanQuestion> labellingQuestionOf(const PlanKeys& keys, const PlanSubjectPtr& subject);
// The same question for the most accurate configuration within its other goals.
[[nodiscard]] PlanQuestion forBestAccuracy(PlanQuestion question);

// The first goal for at least an accuracy, at most a cost or at most an end; null if there is none.
[[nodiscard]] const PlanGoal* goalFor(const PlanQuestion& question, ConfigMetric figure);
// Whether a start time is given; otherwise the work begins on a Monday at 0:00.
[[nodiscard]] bool statesBeginning(const PlanQuestion& question);

}  // namespace loom
