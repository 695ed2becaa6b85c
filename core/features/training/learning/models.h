// The two learners, and the fixed-point format of their gradients.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <vector>

#include "core/features/training/learning/learner.h"

namespace loom {

// A sample's gradient is the product of two factors in units of 2^-16. Each is limited, so that the product stays below 2^42.
inline constexpr double kFactorUnits = 65536, kGradientUnits = kFactorUnits * kFactorUnits;
inline constexpr double kLargestFactor = 32;

[[nodiscard]] inline std::int64_t wholeFactor(double value) {
    return static_cast<std::int64_t>(std::clamp(value, -kLargestFactor, kLargestFactor) * kFactorUnits);
}
[[nodiscard]] inline std::int64_t wholeGradient(double value) {
    constexpr double kLargest = kLargestFactor * kLargestFactor;
    return static_cast<std::int64_t>(std::clamp(value, -kLargest, kLargest) * kGradientUnits);
}

std::unique_ptr<const Learner> makeQuadratic(std::uint32_t dimensions, std::uint64_t seed);
std::unique_ptr<const Learner> makeDigitNetwork(std::uint32_t width, std::uint64_t seed);
// The same network, which learns only from these training digits. There is at least one.
std::unique_ptr<const Learner> makeDigitNetwork(std::uint32_t width, std::uint64_t seed, std::vector<std::size_t> examples);
std::size_t trainingDigitCount();
std::size_t trainingDigitLabel(std::size_t example);
std::size_t digitNetworkWeights(std::uint32_t width);

}  // namespace loom
