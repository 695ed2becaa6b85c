// What repeated runs say together.
#pragma once

#include <cstddef>
#include <span>

namespace loom {

// 0 for no values.
double mean(std::span<const double> values);
// Half the width of the 95 % confidence interval of the mean (Student's t); 0 for fewer than two values.
double halfWidth95(std::span<const double> values);
// The two-sided p-value of Student's t-test that the mean is 0. Of equal values: 1 if they are 0, else 0. At least two values.
double zeroMeanPValue(std::span<const double> values);

// The least of the ascending values that `share` of them do not exceed. At least one value.
double nearestRankQuantile(std::span<const double> sorted, double share);

struct ShareInterval {
    double low = 0, high = 1;
};
// Wilson's 95 % score interval of a probability. At least one trial.
ShareInterval wilson95(std::size_t hits, std::size_t trials);
// The probability of at most `hits` in `trials`, each of probability `chance`.
double binomialAtMost(std::size_t hits, std::size_t trials, double chance);

}  // namespace loom
