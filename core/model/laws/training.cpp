#include "core/model/laws/training.h"

#include <algorithm>
#include <cmath>
#include <numbers>

namespace loom::laws {

std::vector<double> gradientBuckets(double bytes, double first, double cap) {
    std::vector<double> buckets;
    const double least = std::max(cap, bytes / 1e6);  // a hostile cap must not make endless buckets
    for (double rest = bytes, size = first; rest > 0; size = least) {
        buckets.push_back(std::min(rest, size > 0 ? size : least));
        rest -= buckets.back();
    }
    return buckets;
}

double staleDescentLimit(double staleness) { return 2 * std::sin(std::numbers::pi / (2 * (2 * staleness + 1))); }

}  // namespace loom::laws
