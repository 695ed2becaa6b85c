// The metric by which schedulers are ranked, and the one that suits a scenario's work.
#pragma once

#include <span>
#include <string>
#include <utility>
#include <vector>

#include "core/results/measures/measures.h"
#include "core/results/trace/metrics/least_makespan.h"

namespace loom {

inline constexpr const char* kMakespanMetric = "makespan";
inline constexpr Text kMixedWork(
    "the inputs are work of different kinds, so they are ranked by makespan, and default schedulers suit only the first");

struct RankMetric {
    // `name` is as RunMeasures::value() takes it. Without a scenario, money has no currency, and see declaredMetric().
    explicit RankMetric(const std::string& metric = kMakespanMetric, const Scenario* scenario = nullptr);

    [[nodiscard]] bool isMakespan() const { return name == kMakespanMetric; }
    [[nodiscard]] bool isBetter(double a, double b) const { return prefersMore ? a > b : a < b; }
    // With three digits and the unit.
    [[nodiscard]] std::string text(double value) const;

    std::string name;
    Message title;
    MeasureUnit unit = MeasureUnit::number;
    std::string currency;
    bool prefersMore = false;
    Message assumption;  // a sentence that says which direction is taken; empty if the metric declares one
    double typical = 0;  // text() writes durations in the unit of this value, such as the best; 0: each in its own
};

// "makespan,cost" ranks by the first metric, and asks for the Pareto front of both. The second is empty without a comma.
std::pair<std::string, std::string> splitRankBy(const std::string& text);
// That of the key "comparison", or else that of the work.
std::string defaultRankMetric(const Scenario& scenario);

// The places of the points that no other beats in one metric without losing in the other, the best in `first` in front.
std::vector<std::size_t> paretoFront(const RankMetric& first, const RankMetric& second,
                                     std::span<const std::pair<double, double>> points);

// Turns values into positive costs, of which less is better, so that ratios and logarithms exist. If a value is not positive,
// all are shifted by a hundredth of their range, as in a shifted geometric mean.
class CostScale {
public:
    CostScale(const RankMetric& metric, std::span<const double> values);
    [[nodiscard]] double costOf(double value) const { return inverts_ ? 1 / (value + shift_) : value + shift_; }
    [[nodiscard]] double valueOf(double cost) const;

private:
    bool inverts_;
    double shift_ = 0;
};

struct RankedEntrant {
    std::string name;
    double value = 0;
    double met = 1;  // the share of its runs that kept the deadline and the budget
};
// The order of all rankings: a result that keeps the deadline and the budget more often goes first, whatever its value.
inline bool isAheadOf(const RankMetric& metric, const RankedEntrant& a, const RankedEntrant& b) {
    return a.met != b.met ? a.met > b.met : metric.isBetter(a.value, b.value);
}
// Names those that break the deadline or the budget; empty if none does.
Message brokenConstraintsSentence(std::span<const RankedEntrant> entrants);
// The values are the numbers of tasks that did not run to their end. Empty if those do not distort the ranking.
Message unequalWorkSentence(const RankMetric& metric, std::span<const RankedEntrant> unfinished);
inline constexpr const char* kErrorRateMetric = "system.errorRate";
// The values are the error rates, with that of the leader first. Empty unless failing more may be why it leads.
Message unequalErrorsSentence(const RankMetric& metric, std::span<const RankedEntrant> errors);
// The clause that calls a value optimal, with its comma. Empty unless it is a makespan that reaches the bound.
Message optimalityClause(const RankMetric& metric, double value, const LeastMakespan& least);
// The headline of a comparison.
Message comparisonVerdict(RankMetric metric, const RankedEntrant& better, const RankedEntrant& worse, const LeastMakespan& least);

}  // namespace loom
