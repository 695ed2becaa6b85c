// The arithmetic of PromQL, after promql/functions.go, promql/quantile.go and promql/engine.go of Prometheus 3.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "core/features/alerts/promql/expression.h"
#include "core/features/alerts/promql/series_store.h"

namespace loom::promql {

// A comparison gives 0 or 1.
double applyOperator(Op op, double left, double right);
// Applies a function from abs to clamp_max, with its scalar arguments.
double applyToValue(Op op, double value, double first, double second);
// Applies an aggregation from sum to quantile to at least one value. It may reorder the values.
double reduce(Op op, std::vector<double>& values, double parameter);

struct Window {
    Time from, to;  // (from, to]
    Time now;       // the evaluation time
    bool anchored = false;
    Time lookback = kLookback;
};
// rate ... last_over_time of one series; none where the window has too few samples. Adds the samples that it read to `work`.
std::optional<double> applyToRange(const Expression& call, const StoredSeries& series, const Window& window, double parameter,
                                   std::uint64_t& work);

struct Bucket {
    double upper = 0;
    double count = 0;  // cumulative: all observations up to `upper`
};
// Both interpolate linearly inside a bucket. The buckets may come in any order; without one of +Inf the answer is NaN.
double bucketQuantile(double share, std::vector<Bucket>& buckets);
double bucketFraction(double lower, double upper, std::vector<Bucket>& buckets);

}  // namespace loom::promql
