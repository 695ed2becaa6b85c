// Adaptive query execution: which blocks of its shuffles each task of a stage reads. After ShufflePartitionsUtil.scala,
// CoalesceShufflePartitions.scala and OptimizeSkewedJoin.scala of org.apache.spark.sql.execution.adaptive.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/function.h"

namespace loom {

// [first, end)
struct SparkRange {
    std::uint32_t first = 0, end = 0;

    [[nodiscard]] std::uint32_t size() const { return end - first; }
    friend bool operator==(const SparkRange&, const SparkRange&) = default;
};

// Sizes in B.
struct SparkAdaptive {
    bool coalesce = true, splitSkew = true;
    double advisory = 0;
    double leastSize = 0;           // 0 before 3.2
    std::uint32_t parallelism = 1;  // so many tasks are kept if they can have `leastSize`
    double skewFactor = 0, skewThreshold = 0;
};

// One shuffle that the stage reads.
struct SparkShuffleSizes {
    std::vector<double> byReducer;
    Function<std::vector<double>(std::uint32_t reducer)> byMap;
};

// What one task reads.
struct SparkRead {
    SparkRange reducers;
    std::vector<SparkRange> maps = {};  // by shuffle: the maps of a skewed partition's part; empty for all
    double bytes = 0;                   // size of the whole partitions
    double limit = 0;                   // the target size, or the threshold of skew that was passed
};

// Neighbours in `range` packed up to the target size. Empty partitions get no task of their own.
std::vector<SparkRange> coalescedSparkRanges(std::span<const double> sizes, SparkRange range, double target, double leastSize);
// The maps of one skewed partition in runs of about the target size.
std::vector<SparkRange> splitSparkMaps(std::span<const double> sizes, double target);
// The shuffles have as many reducers each. Only a join of two is split. At least one task.
std::vector<SparkRead> adaptiveSparkReads(std::span<const SparkShuffleSizes> shuffles, const SparkAdaptive& settings);

}  // namespace loom
