// The metrics and tables of a service, read from its records. The memory needed grows only with the requests under way.
#pragma once

#include "core/features/services/service_plan.h"
#include "core/results/trace/metrics/metrics.h"

namespace loom {

// These are the functions of SystemPlan. The plan must outlive its tally.
std::shared_ptr<RecordSink> serviceTally(const ServicePlan& plan);
std::vector<Figure> serviceFigures(const ServicePlan& plan, const SystemTotals& totals);
std::vector<ReportTable> serviceTables(const ServicePlan& plan, const SystemTotals& totals);
RequestLatencies serviceLatencies(const SystemTotals& totals, std::string_view metric);

// Counts as busy only the cores that compute, and not all that the instances hold. Leaves other runs as they are.
void countWorkOfService(const Run& run, Metrics& metrics);

}  // namespace loom
