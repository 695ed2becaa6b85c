// A Monte Carlo estimate and its uncertainty.
#pragma once

#include <algorithm>
#include <cmath>

#include "core/base/statistics.h"

namespace loom {

struct TrialEstimate {
    double value = 0;
    double error = 0;          // standard error
    double low = 0, high = 0;  // 95 % interval
    // Whether the event was too rare to observe, so that only the upper end of the interval is meaningful.
    [[nodiscard]] bool isOnlyBound() const { return value > 0 && high > 100 * value; }

    // A normal interval for a quantity that cannot be negative.
    static TrialEstimate normal(double value, double error) {
        return {value, error, std::max(0.0, value - kNormal95 * error), value + kNormal95 * error};
    }
    // Wilson's interval, which is meaningful even with zero hits.
    static TrialEstimate ofHits(double hits, double trials) {
        const double share = hits / trials, error = std::sqrt(share * (1 - share) / trials);
        const ShareInterval interval = wilsonInterval(share, error * error, trials);
        return {share, error, hits == 0 ? 0 : interval.low, hits == trials ? 1 : interval.high};
    }
};

// Welford's running mean and variance.
class TrialMean {
public:
    void add(double sample) {
        const double step = sample - mean_;
        mean_ += step / ++count_;
        squares_ += step * (sample - mean_);
    }
    [[nodiscard]] double count() const { return count_; }
    [[nodiscard]] double mean() const { return mean_; }
    [[nodiscard]] double error() const { return count_ > 1 ? std::sqrt(squares_ / (count_ - 1) / count_) : 0; }

private:
    double count_ = 0, mean_ = 0, squares_ = 0;
};

}  // namespace loom
