// The loss 1/2 sum of lambda_k (w_k - c_k)^2, where a sample is a centre c that is drawn closely around 0.
#include <vector>

#include "core/base/rng.h"
#include "core/features/training/learning/models.h"

namespace loom {

namespace {

class QuadraticLearner final : public Learner {
public:
    QuadraticLearner(std::uint32_t dimensions, std::uint64_t seed) : seed_(seed) {
        for (std::uint32_t index = 0; index < dimensions; ++index) curvatures_.push_back(1 - 0.9 * index / dimensions);
    }

    [[nodiscard]] std::size_t weightCount() const override { return curvatures_.size(); }

    [[nodiscard]] Weights firstWeights() const override {
        RandomStream random(seed_, Purpose::learning, 0);
        Weights weights(weightCount());
        for (double& weight : weights) weight = random.uniform(0.5, 1.5);
        return weights;
    }

    void addGradient(std::span<const double> weights, SampleRange samples, std::span<std::int64_t> sum) const override {
        for (std::uint64_t sample = samples.first; sample < samples.first + samples.count; ++sample) {
            RandomStream random(seed_, Purpose::learning, 1 + sample);
            for (std::size_t index = 0; index < weights.size(); ++index)
                sum[index] += wholeGradient(curvatures_[index] * (weights[index] - random.uniform(-kNoise, kNoise)));
        }
    }

    // Returns the excess of the expected loss over its minimum.
    [[nodiscard]] Assessment assess(std::span<const double> weights) const override {
        double loss = 0;
        for (std::size_t index = 0; index < weights.size(); ++index)
            loss += curvatures_[index] * weights[index] * weights[index] / 2;
        return {loss};
    }

private:
    static constexpr double kNoise = 0.05;

    std::uint64_t seed_;
    std::vector<double> curvatures_;
};

}  // namespace

std::unique_ptr<const Learner> makeQuadratic(std::uint32_t dimensions, std::uint64_t seed) {
    return std::make_unique<QuadraticLearner>(dimensions, seed);
}

}  // namespace loom
