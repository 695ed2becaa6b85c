// Alerts, the quality of their rules and the state of service goals, as sections of a report.
#pragma once

#include <optional>

#include "core/features/alerts/results/alert_analysis.h"
#include "core/io/report/report.h"

namespace loom {

struct AlertReportOptions {
    const Run* run = nullptr;     // the run whose actions are listed; may be null
    Message label = {};           // printed before the first sentence
    bool listsAll = false;        // people see every rule, alert and action, and not only the first
    std::optional<Time> at = {};  // also which alerts are pending and firing then
};

// A program gets the data alone, and people get the rest.
ReportSection alertsSection(const AlertAnalysis& analysis, const AlertReportOptions& options, ReportAudience audience);
// What follows from the goals' figures alone: the error budget, and when each burn-rate alert fires.
ReportSection errorBudgetSection(const AlertPlan& plan);

// A number; NaN and infinities as Prometheus writes them.
ReportValue seriesSampleData(double value);
ReportValue seriesLabelsData(const promql::Labels& labels);

}  // namespace loom
