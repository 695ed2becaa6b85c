// Metrics of monitoring: of all rules together, and of each rule and goal.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "core/extension/result_hooks.h"
#include "core/results/measures/measures.h"

namespace loom {

struct AlertAnalysis;

// Null without monitoring, and where the run kept too few records. The first call plays the monitor over the records.
const AlertAnalysis* measuredAlerts(const RunMeasures& measures);

std::vector<MeasureDef> alertMeasures();

// "NodeDown.timeToDetect", "api.burnRate"
std::optional<std::vector<MeasureDef>> metricsOfRuleOrGoal(const Scenario& scenario, const std::string& name);
void addRuleAndGoalMetrics(const RunMeasures& measures, const MetricVisitor& visit);

// None unless the name is that of an alert metric in this scenario.
std::optional<RecordDetail> detailForAlertMetric(const Scenario& scenario, std::string_view name);

}  // namespace loom
