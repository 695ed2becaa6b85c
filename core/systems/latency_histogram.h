// Percentiles of any number of latencies in little memory.
#pragma once

#include <map>

namespace loom {

// Weighted latencies in s. Bins are at most 0.8 % wide, and each answers with the mean of what it holds.
class LatencyHistogram {
public:
    struct Sum {
        double weight = 0, seconds = 0;
        [[nodiscard]] double mean() const { return weight > 0 ? seconds / weight : 0; }
    };

    void add(double latency, double weight = 1);
    [[nodiscard]] const Sum& total() const { return total_; }
    // Of the bins from that of one latency to that of another.
    [[nodiscard]] Sum between(double low, double high) const;
    [[nodiscard]] double quantile(double share) const;
    [[nodiscard]] double longest() const { return longest_; }

private:
    std::map<int, Sum> bins_;
    Sum total_;
    double longest_ = 0;
};

}  // namespace loom
