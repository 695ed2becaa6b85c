#include "core/features/training/learning/learner.h"

#include <algorithm>

#include "core/features/training/learning/models.h"

namespace loom {

void Learner::descend(std::span<double> weights, std::span<const std::int64_t> sum, std::uint64_t samples, double rate) {
    // Keeps the loss of a model that has diverged finite.
    constexpr double kLargestWeight = 1e6;
    const double factor = rate / static_cast<double>(samples) / kGradientUnits;
    for (std::size_t index = 0; index < weights.size(); ++index)
        weights[index] = std::clamp(weights[index] - factor * static_cast<double>(sum[index]), -kLargestWeight, kLargestWeight);
}

std::unique_ptr<const Learner> makeLearner(const Learning& learning) {
    return learning.model == Learning::Model::quadratic ? makeQuadratic(learning.width, learning.seed)
                                                        : makeDigitNetwork(learning.width, learning.seed);
}

std::size_t learnerWeights(const Learning& learning) {
    return learning.model == Learning::Model::quadratic ? learning.width : digitNetworkWeights(learning.width);
}

Weights trainAlone(const Learner& learner, std::uint64_t steps, std::uint64_t batch, double rate) {
    Weights weights = learner.firstWeights();
    Gradient sum;
    for (std::uint64_t step = 0; step < steps; ++step) {
        sum.assign(weights.size(), 0);
        learner.addGradient(weights, batchOf(step, batch), sum);
        Learner::descend(weights, sum, batch, rate);
    }
    return weights;
}

}  // namespace loom
