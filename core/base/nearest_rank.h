// Quantiles by nearest rank: always one of the values, never between two.
#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>

namespace loom {

// The position, from 0, of the least of `count` ascending values that `share` of them do not exceed. At least one value.
inline std::size_t nearestRankIndex(std::size_t count, double share) {
    const auto all = static_cast<double>(count);
    return static_cast<std::size_t>(std::clamp(std::ceil(share * all - 1e-9), 1.0, all)) - 1;
}

}  // namespace loom
