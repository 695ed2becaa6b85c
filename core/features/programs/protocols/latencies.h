// Collects latencies for their quantiles.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <vector>

#include "core/base/statistics.h"
#include "core/base/time.h"

namespace loom {

class Latencies {
public:
    void add(Time time) { times_.push_back(time.nanoseconds()); }
    [[nodiscard]] bool empty() const { return times_.empty(); }
    [[nodiscard]] std::size_t size() const { return times_.size(); }
    // The nearest-rank quantile in s. Needs at least one sample.
    [[nodiscard]] double quantile(double share) const {
        const auto rank = static_cast<std::ptrdiff_t>(nearestRankIndex(times_.size(), share));
        std::vector<std::int64_t> sorted = times_;
        std::nth_element(sorted.begin(), sorted.begin() + rank, sorted.end());
        return Time::fromNanoseconds(sorted[static_cast<std::size_t>(rank)]).seconds();
    }

private:
    std::vector<std::int64_t> times_;  // ns
};

}  // namespace loom
