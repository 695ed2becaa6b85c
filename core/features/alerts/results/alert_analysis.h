// The alerts of a finished run or of recorded series, with the quality of each rule and the state of each goal.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "core/base/message.h"
#include "core/features/alerts/results/alert_quality.h"
#include "core/features/alerts/results/recorded_series.h"

namespace loom {

struct ServiceOutcome {
    double events = 0, bad = 0;
    // The share of good events; the mean burn rate, which is also the share of the budget of so many events that is spent.
    std::optional<double> reached, burn;
    // The share of the budget of the goal's whole period that is spent, if events came at the same rate throughout.
    std::optional<double> spent;
    // The greatest burn rate over each window of its alerts, by the window's seconds, ascending. Windows that are not yet full
    // count only where none is.
    std::vector<std::pair<double, double>> largestBurns;
};

struct AlertAnalysis {
    std::shared_ptr<const AlertPlan> plan;
    Time end;                            // end of the monitored time
    std::vector<AlertEpisode> episodes;  // in the order they began
    std::vector<RuleQuality> rules;      // by rule of the plan
    std::vector<ServiceOutcome> goals;
    Messages notes;  // what went wrong, a sentence each
};

// The plan of the run's scenario, or where it has none the default one.
Result<std::shared_ptr<const AlertPlan>> alertPlanOf(const Scenario& scenario);
// What a run must keep to be analysed under the plan.
RecordDetail detailForAlerts(const AlertPlan& plan);

// Evaluates the rules over a run. The plan need not be the run's own; its actions are not carried out. Fails where the run kept
// too few records.
Result<AlertAnalysis> analyseAlerts(const Run& run, const std::shared_ptr<const AlertPlan>& plan);
// Only rules that state their truth are judged. Series that the rules derive are added to the recording.
AlertAnalysis analyseAlerts(RecordedSeries& recorded, const std::shared_ptr<const AlertPlan>& plan);

// Notifications of the severity page or critical; none for a run that took no time.
std::optional<double> pagesPerWeek(const AlertAnalysis& analysis);
// The rule's summary with {{ $labels.NAME }} and {{ $value }} filled in.
std::string alertSummary(const AlertPlan& plan, const AlertEpisode& episode);
// node=n2 rack=rack0
std::string alertLabelsText(const promql::Labels& labels);

}  // namespace loom
