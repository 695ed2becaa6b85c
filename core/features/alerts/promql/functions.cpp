#include "core/features/alerts/promql/functions.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"

namespace loom::promql {

namespace {

constexpr double kPromqlNaN = std::numeric_limits<double>::quiet_NaN();
constexpr double kPromqlInf = std::numeric_limits<double>::infinity();

// Neumaier's compensated sum, as Prometheus's.
class CompensatedSum {
public:
    void add(double value) {
        const double next = sum_ + value;
        if (std::isinf(next))
            lost_ = 0;
        else
            lost_ += std::abs(sum_) >= std::abs(value) ? (sum_ - next) + value : (value - next) + sum_;
        sum_ = next;
    }
    [[nodiscard]] double value() const { return sum_ + lost_; }

private:
    double sum_ = 0, lost_ = 0;
};

std::optional<double> quantileOutside(double share) {
    if (std::isnan(share)) return kPromqlNaN;
    if (share < 0 || share > 1) return share < 0 ? -kPromqlInf : kPromqlInf;
    return std::nullopt;
}

double quantileOfValues(double share, std::vector<double>& values) {
    if (const std::optional<double> outside = quantileOutside(share)) return *outside;
    std::ranges::sort(values, [](double a, double b) { return std::isnan(a) ? !std::isnan(b) : a < b; });
    const double rank = share * static_cast<double>(values.size() - 1), weight = rank - std::floor(rank);
    const auto lower = static_cast<std::size_t>(rank);
    return values[lower] * (1 - weight) + values[std::min(lower + 1, values.size() - 1)] * weight;
}

// The amount that a counter lost to resets between two of its samples.
double lostToResets(const StoredSeries& series, const Sample& first, const Sample& last) {
    double lost = 0;
    auto reset = ranges::upper_bound(series.resets, first.time, {}, &Sample::time);
    for (; reset != series.resets.end() && reset->time <= last.time; ++reset) lost += reset->value;
    return lost;
}

// An anchored range begins with the last sample before it.
const Sample* anchorOf(const StoredSeries& series, const Sample* first, const Window& window) {
    return first != series.samples.data() && window.from - (first - 1)->time < window.lookback ? first - 1 : first;
}

// extrapolatedRate, and extendedRate for an anchored range.
std::optional<double> changeInWindow(Op op, const StoredSeries& series, std::span<const Sample> samples, const Window& window) {
    const Sample* first = window.anchored ? anchorOf(series, samples.data(), window) : samples.data();
    const Sample& last = samples.back();
    const bool isCounter = op != Op::delta;
    const double change = last.value - first->value + (isCounter ? lostToResets(series, *first, last) : 0);
    const double per = op == Op::rate ? (window.to - window.from).seconds() : 1;
    if (window.anchored) return change / per;
    if (samples.size() < 2) return std::nullopt;
    const double sampled = (last.time - first->time).seconds(), gap = sampled / static_cast<double>(samples.size() - 1);
    double toStart = (first->time - window.from).seconds(), toEnd = (window.to - last.time).seconds();
    // A series that begins or ends inside the window is taken to go on for half a gap.
    if (toStart >= 1.1 * gap) toStart = gap / 2;
    if (toEnd >= 1.1 * gap) toEnd = gap / 2;
    // A counter was never below zero.
    if (isCounter && change > 0 && first->value >= 0) toStart = std::min(toStart, sampled * (first->value / change));
    return change * ((sampled + toStart + toEnd) / sampled / per);
}

// The line of least squares: its slope, and its value at `origin`.
std::pair<double, double> regressionLine(std::span<const Sample> samples, Time origin) {
    const double first = samples[0].value;
    if (ranges::all_of(samples, [first](const Sample& sample) { return sample.value == first; }))
        return std::isinf(first) ? std::pair(kPromqlNaN, kPromqlNaN) : std::pair(0.0, first);
    CompensatedSum x, y, xy, xx;
    for (const Sample& sample : samples) {
        const double seconds = (sample.time - origin).seconds();
        x.add(seconds);
        y.add(sample.value);
        xy.add(seconds * sample.value);
        xx.add(seconds * seconds);
    }
    const auto n = static_cast<double>(samples.size());
    const double slope = (xy.value() - x.value() * y.value() / n) / (xx.value() - x.value() * x.value() / n);
    return {slope, y.value() / n - slope * x.value() / n};
}

double countSteps(Op op, std::span<const Sample> samples) {
    double steps = 0;
    for (std::size_t i = 1; i < samples.size(); ++i) {
        const double before = samples[i - 1].value, after = samples[i].value;
        const bool changed = before != after && !(std::isnan(before) && std::isnan(after));
        steps += (op == Op::resets ? after < before : changed) ? 1 : 0;
    }
    return steps;
}

// Sorts the buckets and merges equal bounds. Returns false if there is no +Inf bucket.
bool settleBuckets(std::vector<Bucket>& buckets) {
    stableSort(buckets, {}, &Bucket::upper);
    std::size_t kept = 0;
    for (std::size_t i = 0; i < buckets.size(); ++i) {
        if (kept > 0 && buckets[kept - 1].upper == buckets[i].upper)
            buckets[kept - 1].count += buckets[i].count;
        else
            buckets[kept++] = buckets[i];
    }
    buckets.resize(kept);
    return kept > 0 && buckets.back().upper == kPromqlInf;
}

// How many observations are at most `value`. Those of a bucket without an end are taken to be at that end.
double bucketRank(double value, const std::vector<Bucket>& buckets) {
    double lower = buckets[0].upper <= 0 ? -kPromqlInf : 0, rank = 0;
    for (const Bucket& bucket : buckets) {
        if (value <= lower) return rank;
        if (value < bucket.upper)
            return std::isinf(lower) ? bucket.count : rank + (bucket.count - rank) * (value - lower) / (bucket.upper - lower);
        lower = bucket.upper;
        rank = bucket.count;
    }
    return rank;
}

}  // namespace

double applyOperator(Op op, double left, double right) {
    switch (op) {
        case Op::add:
            return left + right;
        case Op::subtract:
            return left - right;
        case Op::multiply:
            return left * right;
        case Op::divide:
            return left / right;
        case Op::modulo:
            return std::fmod(left, right);
        case Op::power:
            return std::pow(left, right);
        case Op::equal:
            return left == right ? 1 : 0;
        case Op::unequal:
            return left != right ? 1 : 0;
        case Op::greater:
            return left > right ? 1 : 0;
        case Op::less:
            return left < right ? 1 : 0;
        case Op::atLeast:
            return left >= right ? 1 : 0;
        default:
            return left <= right ? 1 : 0;
    }
}

double applyToValue(Op op, double value, double first, double second) {
    if (std::isnan(value) || std::isnan(first) || std::isnan(second)) return kPromqlNaN;
    switch (op) {
        case Op::abs:
            return std::abs(value);
        case Op::ceil:
            return std::ceil(value);
        case Op::floor:
            return std::floor(value);
        case Op::round:
            return std::floor(value * (1 / first) + 0.5) / (1 / first);
        case Op::sqrt:
            return std::sqrt(value);
        case Op::exp:
            return std::exp(value);
        case Op::ln:
            return std::log(value);
        case Op::log2:
            return std::log2(value);
        case Op::log10:
            return std::log10(value);
        case Op::sgn:
            return value < 0 ? -1 : value > 0 ? 1 : 0;
        case Op::clamp:
            return std::max(first, std::min(second, value));
        case Op::clampMin:
            return std::max(first, value);
        default:
            return std::min(first, value);
    }
}

double reduce(Op op, std::vector<double>& values, double parameter) {
    const auto count = static_cast<double>(values.size());
    if (op == Op::count || op == Op::group) return op == Op::count ? count : 1;
    if (op == Op::quantile) return quantileOfValues(parameter, values);
    if (op == Op::min || op == Op::max) {
        double best = values[0];
        for (const double value : values)
            if (std::isnan(best) || (op == Op::min ? value < best : value > best)) best = value;
        return best;
    }
    CompensatedSum sum;
    for (const double value : values) sum.add(value);
    if (op == Op::sum) return sum.value();
    const double mean = sum.value() / count;
    if (op == Op::avg) return mean;
    CompensatedSum squares;
    for (const double value : values) squares.add((value - mean) * (value - mean));
    return op == Op::stdvar ? squares.value() / count : std::sqrt(squares.value() / count);
}

std::optional<double> applyToRange(const Expression& call, const StoredSeries& series, const Window& window, double parameter,
                                   std::uint64_t& work) {
    const std::span<const Sample> samples = series.between(window.from, window.to);
    if (samples.empty()) return std::nullopt;
    const Op op = call.op;
    if (isBetween(op, Op::rate, Op::delta)) return changeInWindow(op, series, samples, window);
    if (op == Op::lastOverTime || op == Op::absentOverTime) return samples.back().value;
    if (isBetween(op, Op::irate, Op::predictLinear) && samples.size() < 2) return std::nullopt;
    if (op == Op::irate || op == Op::idelta) {
        const Sample &last = samples.back(), &before = samples[samples.size() - 2];
        if (op == Op::idelta) return last.value - before.value;
        return (last.value < before.value ? last.value : last.value - before.value) / (last.time - before.time).seconds();
    }
    work += samples.size() / 8;  // a sample in a row costs far less than a series
    if (op == Op::deriv) return regressionLine(samples, samples[0].time).first;
    if (op == Op::predictLinear) {
        const auto [slope, now] = regressionLine(samples, window.now);
        return slope * parameter + now;
    }
    if (op != Op::overTime) {
        const Sample* first = call.arguments[0].anchored ? anchorOf(series, samples.data(), window) : samples.data();
        return countSteps(op, {first, samples.data() + samples.size()});
    }
    std::vector<double> values(samples.size());
    std::ranges::transform(samples, values.begin(), &Sample::value);
    return reduce(call.reduction, values, parameter);
}

double bucketQuantile(double share, std::vector<Bucket>& buckets) {
    if (const std::optional<double> outside = quantileOutside(share)) return *outside;
    if (!settleBuckets(buckets) || buckets.size() < 2) return kPromqlNaN;
    // Counts that fall, or differ by rounding alone, are those of the bucket before.
    for (std::size_t i = 1; i < buckets.size(); ++i)
        if (const double before = buckets[i - 1].count; buckets[i].count - before <= 1e-12 * (buckets[i].count + before))
            buckets[i].count = before;
    if (buckets.back().count == 0) return kPromqlNaN;
    const double rank = share * buckets.back().count;
    std::size_t b = 0;
    while (b + 1 < buckets.size() && !(buckets[b].count >= rank)) ++b;
    if (b + 1 == buckets.size()) return buckets[b - 1].upper;
    if (b == 0 && buckets[0].upper <= 0) return buckets[0].upper;
    const Bucket below = b > 0 ? buckets[b - 1] : Bucket{};
    return below.upper + (buckets[b].upper - below.upper) * ((rank - below.count) / (buckets[b].count - below.count));
}

double bucketFraction(double lower, double upper, std::vector<Bucket>& buckets) {
    if (!settleBuckets(buckets) || buckets.back().count == 0 || std::isnan(lower) || std::isnan(upper)) return kPromqlNaN;
    if (lower >= upper) return 0;
    const double count = buckets.back().count;
    return (std::min(count, bucketRank(upper, buckets)) - std::min(count, bucketRank(lower, buckets))) / count;
}

}  // namespace loom::promql
