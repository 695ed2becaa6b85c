#include "core/systems/latency_histogram.h"

#include <algorithm>
#include <cmath>

namespace loom {

namespace {

int binOfLatency(double latency) {
    constexpr int kBinsPerOctave = 128;
    constexpr double kShortest = 1e-12;  // s; 0 has no octave
    int octave = 0;
    const double fraction = std::frexp(std::max(latency, kShortest), &octave);
    return octave * kBinsPerOctave + static_cast<int>(fraction * 2 * kBinsPerOctave);
}

}  // namespace

void LatencyHistogram::add(double latency, double weight) {
    for (Sum* sum : {&total_, &bins_[binOfLatency(latency)]}) {
        sum->weight += weight;
        sum->seconds += weight * latency;
    }
    longest_ = std::max(longest_, latency);
}

LatencyHistogram::Sum LatencyHistogram::between(double low, double high) const {
    Sum sum;
    for (auto bin = bins_.lower_bound(binOfLatency(low)); bin != bins_.end() && bin->first <= binOfLatency(high); ++bin)
        sum = {sum.weight + bin->second.weight, sum.seconds + bin->second.seconds};
    return sum;
}

double LatencyHistogram::quantile(double share) const {
    double above = 0;
    for (auto bin = bins_.rbegin(); bin != bins_.rend(); ++bin) {
        above += bin->second.weight;
        if (above > (1 - share) * total_.weight) return std::min(bin->second.mean(), longest_);
    }
    return 0;
}

}  // namespace loom
