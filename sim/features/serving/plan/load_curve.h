// The latency of a model server against its load.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include "core/base/function.h"
#include "core/io/report/report.h"
#include "sim/features/planning/search/outcome.h"

namespace loom {

struct ServingJob;

// Times are in seconds. Those of tokens are infinite for a model without tokens.
struct LoadPoint {
    double rate = 0;  // requests/s that arrive; in a closed loop, that are answered
    double meanTtft = 0, p50Ttft = 0, p99Ttft = 0, p50Tpot = 0, p99Tpot = 0, meanLatency = 0, p50Latency = 0, p99Latency = 0;
    bool meetsGoals = false;
};

struct LoadCurve {
    std::vector<LoadPoint> points{};   // by rising load; empty if all requests arrive at once
    std::optional<std::size_t> own{};  // the point with the scenario's own load
    // The point with the highest power, which is the rate divided by the mean time to the first token or the answer. None if that
    // is the first or the last point.
    std::optional<std::size_t> knee{};
    double capacity = 0;  // requests/s that the replicas answer if their queues never empty; 0 if that is not known
    bool hasTokens = false, hasGoals = false;
};

// The stated rate of drawn requests, else their mean rate; 0 if they arrive at once or in a closed loop.
double offeredRateOf(const ServingJob& job);
// The subject of runs that vary `file`. The scenario, under the system `serving`, has the same requests.
PlanSubjectPtr servingSubjectOf(ScenarioFile file, ScenarioPtr scenario);
Result<ScenarioPtr> servingScenarioAt(const PlanSubject& subject, const PlanPoint& point);
// The metrics that the question of a runner must observe for the functions below.
std::vector<PlanMeasure> loadCurveMeasures();
LoadPoint loadPointOf(const PlanOutcome& outcome);
// Requests/s of the configuration, which has so many replicas, if it gets all requests at once; 0 if it cannot run. Unless
// prefill and decode are apart, one replica stands for all, because the end of its longer run weighs less.
double servingCapacityOf(PlanPoint point, std::size_t replicas, bool prefillsApart, PlanRunner& runner);
// Simulates about a dozen loads. `pointAt` gives the configuration with a load's settings, and `job` has its own requests.
LoadCurve loadCurveOf(const Function<PlanPoint(const PlanPoint&)>& pointAt, const ServingJob& job, double capacity,
                      PlanRunner& runner);
// The same for any scenario under the system `serving`. Blocks, and fails if it is cancelled.
Result<LoadCurve> loadCurveOf(const ScenarioFile& file, Progress& progress);

ReportTable loadCurveTable(const LoadCurve& curve);
// A sentence on knee and capacity, and the table.
ReportSection loadCurveSection(const LoadCurve& curve);

}  // namespace loom
