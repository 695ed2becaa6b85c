#include "sim/features/planning/subject/calibrate/least_squares.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace loom {

namespace {

constexpr double kSlopeInterval = 0.03, kLeastRelativeGain = 0.005;
constexpr int kGaussNewtonSteps = 20, kStepHalvings = 5;

double dotProductOf(const std::vector<double>& a, const std::vector<double>& b) {
    return std::inner_product(a.begin(), a.end(), b.begin(), 0.0);
}

// Solves the normal equations. A little damping makes them positive definite, so the elimination needs no pivoting.
std::vector<double> gaussNewtonStep(const std::vector<std::vector<double>>& slopes, const std::vector<double>& residuals) {
    const std::size_t size = slopes.size();
    std::vector<std::vector<double>> rows(size);
    for (std::size_t i = 0; i < size; ++i) {
        for (const std::vector<double>& other : slopes) rows[i].push_back(dotProductOf(slopes[i], other));
        rows[i].push_back(-dotProductOf(slopes[i], residuals));
        rows[i][i] += 1e-6;
    }
    for (std::size_t pivot = 0; pivot < size; ++pivot)
        for (std::size_t i = 0; i < size; ++i) {
            const double factor = i == pivot ? 0 : rows[i][pivot] / rows[pivot][pivot];
            for (std::size_t k = pivot; k <= size; ++k) rows[i][k] -= factor * rows[pivot][k];
        }
    std::vector<double> step(size);
    double longest = 1;
    for (std::size_t i = 0; i < size; ++i) {
        step[i] = rows[i][size] / rows[i][i];
        longest = std::max(longest, std::abs(step[i]));
    }
    for (double& part : step) part /= longest;
    return step;
}

}  // namespace

Result<std::vector<double>> minimiseSquares(const Residuals& residuals, std::vector<double> point) {
    Result<std::vector<double>> here = residuals(point);
    if (!here) return here;
    for (int round = 0; round < kGaussNewtonSteps; ++round) {
        std::vector<std::vector<double>> slopes;
        for (std::size_t i = 0; i < point.size(); ++i) {
            std::vector<double> beside = point;
            beside[i] += kSlopeInterval;
            Result<std::vector<double>> slope = residuals(beside);
            if (!slope) return slope;
            for (std::size_t k = 0; k < slope->size(); ++k) (*slope)[k] = ((*slope)[k] - (*here)[k]) / kSlopeInterval;
            slopes.push_back(*std::move(slope));
        }
        const std::vector<double> step = gaussNewtonStep(slopes, *here);
        const double before = dotProductOf(*here, *here);
        for (int halvings = 0; halvings < kStepHalvings; ++halvings) {
            std::vector<double> next = point;
            for (std::size_t i = 0; i < next.size(); ++i) next[i] += std::ldexp(step[i], -halvings);
            Result<std::vector<double>> there = residuals(next);
            if (!there) return there;
            if (dotProductOf(*there, *there) >= before) continue;
            point = std::move(next);
            here = std::move(there);
            break;
        }
        if (dotProductOf(*here, *here) >= (1 - kLeastRelativeGain) * before) break;
    }
    return point;
}

}  // namespace loom
