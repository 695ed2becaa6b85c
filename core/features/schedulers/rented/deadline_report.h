// Whether a run meets the deadline for which its scheduler has planned, and the other constraints of its work.
#pragma once

#include <optional>

#include "core/extension/rows.h"
#include "core/results/sections/run_sections.h"

namespace loom {

// In s. Nothing unless that scheduler plans the scenario's whole graph for a deadline.
std::optional<double> schedulerDeadline(const Scenario& scenario, const Spec& scheduler);

inline constexpr const char* kConstraintsMetric = "constraintsMet";
// The constraints are the scheduler's deadline, the deadlines of a workflow's tasks, and the deadline and the budget of the key
// "plan".
bool hasConstraints(const Scenario& scenario);
bool breaksConstraints(const RunMeasures& measures);
// Empty unless that budget cannot be compared with the cost of a run.
Message unusedBudgetWarning(const Scenario& scenario);

void addDeadlineMetric(Listing<MeasureDef>& metrics);
void addDeadlineSection(Listing<RunSection>& sections);

}  // namespace loom
