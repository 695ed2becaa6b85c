// The metric SweepPlan::rankBy against the first axis of a sweep or the inputs of a comparison, for each
// scheduler, with tests of the differences.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "core/features/studies/rank_metric.h"
#include "core/io/report/report.h"
#include "sim/features/studies/study/comparison.h"
#include "sim/features/studies/sweep/rank_tests.h"
#include "sim/features/studies/sweep/sweep.h"

namespace loom {

struct SchedulerPair {
    std::size_t first = 0, second = 0;
    WilcoxonTest test = {};
    double holmP = 1;  // corrected for all pairs of its point
};

// The points of a sweep draw from the same seeds, so only the seeds are independent. They are the sample, as in tournaments: a
// seed's value is its mean over all other axes and networks.
struct CurvePoint {
    std::string label;                             // the value of the axis, as it was typed
    ReportValue value = {};                        // as in the rows of the sweep
    std::vector<std::vector<double>> bySeed = {};  // by scheduler
    std::vector<double> means = {}, half95 = {};   // by scheduler
    std::size_t best = 0;
    std::optional<FriedmanTest> friedman = {};  // none where the seeds are no sample; the best has the least rank
    std::vector<SchedulerPair> pairs = {};
    std::size_t runs = 0;               // of each scheduler
    std::vector<std::size_t> met = {};  // by scheduler, those that kept the deadline and the budget; empty if there is neither
    // The means are geometric, and half95 is the mean times the half width of the logarithms' interval.
    bool hasRatios = false;

    [[nodiscard]] bool isBest(std::size_t scheduler) const;
    [[nodiscard]] bool differsFromBest(std::size_t scheduler) const;  // at 5 %
    // The mean and its interval, with the same decimals throughout the point, and how often the
    // constraints were met.
    [[nodiscard]] std::string cellText(std::size_t scheduler, const char* plusMinus) const;
};

struct MetricCurves {
    RankMetric metric;
    std::string title = {};  // the metric with its unit
    std::string axis = {};   // in words; empty if nothing is varied
    std::vector<Spec> schedulers = {};
    std::vector<std::string> labels = {};  // by scheduler
    std::vector<CurvePoint> points = {};   // one for each value of the axis, and a last one over all values
    std::string path = {};                 // of the axis
    Message method = {};                   // what the numbers are, for a caption
    Message unequalWork = {};  // part of `method`; empty unless the schedulers drop or kill different numbers of tasks
    bool isOfInputs = false;   // the points are inputs, which are drawn as bars
};

struct CurveRequest {
    std::vector<std::string> labels = {};  // of the schedulers, in their order; empty: their texts
    // The text or label of the scheduler by whose values those of a comparison are divided, or "none". Empty: the first, if there
    // are several inputs or platforms.
    std::string baseline = {};
    std::optional<double> deadline = {};  // s; a further constraint
};

// Gives a sweep its metric. If `name` is empty, that is the first of its measures, or else the one that suits the work.
Status chooseCurveMetric(SweepPlan& plan, const std::string& name, const Caller& caller);
// Refuses what would make the two functions below fail after the runs, which may take long.
Status checkCurveRequest(const SweepPlan& plan, const CurveRequest& request, const Caller& caller);
// It is an error if a run is missing or lacks the metric.
Result<MetricCurves> metricCurves(const SweepPlan& plan, const SweepResult& result, const CurveRequest& request = {});
Result<MetricCurves> comparedCurves(const std::vector<ComparedRound>& rounds, const CurveRequest& request);

// Programs get the key "tests".
ReportSection curvesSection(const MetricCurves& curves);
// "0.032" or "<0.001"
std::string pValueText(double p);

// curves_latex.cpp: the tables of that section, which need no package.
std::string curvesLatex(const MetricCurves& curves);

}  // namespace loom
