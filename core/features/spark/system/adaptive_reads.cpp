#include "core/features/spark/system/adaptive_reads.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "core/base/ranges.h"
#include "core/base/statistics.h"

namespace loom {

namespace {

constexpr double kSparkSmallPartition = 0.2;   // SMALL_PARTITION_FACTOR
constexpr double kSparkMergedPartition = 1.2;  // MERGED_PARTITION_FACTOR

struct SparkSkewLimits {
    double threshold = 0, target = 0;
};

// Follows Spark's getSkewThreshold and targetSize.
SparkSkewLimits sparkSkewLimits(std::vector<double> sizes, const SparkAdaptive& settings) {
    std::ranges::sort(sizes);
    const double median = std::max(medianOf(sizes), 1.0);
    const double threshold = std::max(settings.skewThreshold, median * settings.skewFactor);
    const auto end = ranges::upper_bound(sizes, threshold);
    const double mean = std::accumulate(sizes.begin(), end, 0.0) / std::max(1.0, static_cast<double>(end - sizes.begin()));
    return {threshold, std::max(settings.advisory, mean)};
}

// Every part of the left side with every part of the right. Empty: the partition stays whole.
std::vector<SparkRead> sparkSkewParts(std::span<const SparkShuffleSizes> sides, std::span<const SparkSkewLimits> limits,
                                      std::uint32_t reducer) {
    const auto isSkewed = [&](std::size_t side) { return sides[side].byReducer[reducer] > limits[side].threshold; };
    if (!isSkewed(0) && !isSkewed(1)) return {};
    const auto partsOf = [&](std::size_t side) {
        const std::vector<double> sizes = sides[side].byMap(reducer);
        if (isSkewed(side)) return splitSparkMaps(sizes, limits[side].target);
        return std::vector<SparkRange>{{0, static_cast<std::uint32_t>(sizes.size())}};
    };
    const std::vector<SparkRange> left = partsOf(0), right = partsOf(1);
    if (left.size() * right.size() == 1) return {};
    const std::size_t skewed = left.size() > 1 ? 0 : 1;
    std::vector<SparkRead> parts;
    for (const SparkRange& one : left)
        for (const SparkRange& other : right)
            parts.push_back({{reducer, reducer + 1}, {one, other}, sides[skewed].byReducer[reducer], limits[skewed].threshold});
    return parts;
}

}  // namespace

std::vector<SparkRange> coalescedSparkRanges(std::span<const double> sizes, SparkRange range, double target, double leastSize) {
    std::vector<SparkRange> ranges;
    std::uint32_t first = range.first;
    double open = 0, last = 0;  // B of the range that is being filled, and of the one before
    for (std::uint32_t i = range.first; i < range.end; open += sizes[i++]) {
        if (i == first || open + sizes[i] <= target) continue;
        if (open >= leastSize) {
            if (open > 0) ranges.push_back({first, i});
            last = open;
        } else if (last > 0 && last < sizes[i]) {  // too small to stand alone: it joins its smaller neighbour
            ranges.back().end = i;
            last += open;
        } else {
            continue;
        }
        first = i;
        open = 0;
    }
    if (open < leastSize && last > 0)
        ranges.back().end = range.end;
    else if (open > 0)
        ranges.push_back({first, range.end});
    return ranges;
}

std::vector<SparkRange> splitSparkMaps(std::span<const double> sizes, double target) {
    std::vector<SparkRange> runs;
    double open = 0, last = 0;
    const auto close = [&](std::uint32_t end) {
        if (!runs.empty() &&
            (open + last < target * kSparkMergedPartition || std::min(open, last) < target * kSparkSmallPartition)) {
            runs.back().end = end;
            last += open;
        } else {
            runs.push_back({runs.empty() ? 0 : runs.back().end, end});
            last = open;
        }
        open = 0;
    };
    for (std::uint32_t i = 0; i < sizes.size(); open += sizes[i++])
        if (i > 0 && open + sizes[i] > target) close(i);
    close(static_cast<std::uint32_t>(sizes.size()));
    return runs;
}

std::vector<SparkRead> adaptiveSparkReads(std::span<const SparkShuffleSizes> shuffles, const SparkAdaptive& settings) {
    const auto count = static_cast<std::uint32_t>(shuffles.front().byReducer.size());
    std::vector<double> sizes(count);
    std::vector<SparkSkewLimits> limits;
    for (const SparkShuffleSizes& shuffle : shuffles) {
        for (std::uint32_t r = 0; r < count; ++r) sizes[r] += shuffle.byReducer[r];
        if (settings.splitSkew && shuffles.size() == 2) limits.push_back(sparkSkewLimits(shuffle.byReducer, settings));
    }
    const double even = std::ceil(std::accumulate(sizes.begin(), sizes.end(), 0.0) / settings.parallelism);
    const double target = std::max(std::min(even, settings.advisory), settings.leastSize);

    std::vector<SparkRead> reads;
    const auto pack = [&](SparkRange range) {
        for (std::uint32_t r = range.first; r < range.end && !settings.coalesce; ++r) reads.push_back({{r, r + 1}, {}, sizes[r]});
        if (!settings.coalesce) return;
        for (const SparkRange& each : coalescedSparkRanges(sizes, range, target, settings.leastSize))
            reads.push_back({each, {}, std::accumulate(sizes.begin() + each.first, sizes.begin() + each.end, 0.0), target});
    };
    std::uint32_t first = 0;
    for (std::uint32_t r = 0; r < count && !limits.empty(); ++r) {
        const std::vector<SparkRead> parts = sparkSkewParts(shuffles, limits, r);
        if (parts.empty()) continue;
        pack({first, r});
        reads.insert(reads.end(), parts.begin(), parts.end());
        first = r + 1;
    }
    pack({first, count});
    if (reads.empty()) reads.push_back({{0, count}, {}, 0, target});
    return reads;
}

}  // namespace loom
