// A small model that really learns, by gradient descent on an endless sequence of samples.
//
// Gradients are whole numbers, so their sum does not depend on the order of the additions: synchronous steps give the same
// weights to the last bit, for any number of workers and any algorithm of reduction. One step of worker w of n is
//
//     Gradient sum(learner.weightCount());
//     learner.addGradient(weights, shareOf(batchOf(step, batch), w, n), sum);
//     ... all-reduce `sum` ...
//     learner.descend(weights, sum, batch, rate);
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "core/features/training/model/training_job.h"

namespace loom {

using Weights = std::vector<double>;
// Fixed point, in units of 2^-32. The gradients of kMaxSamplesOfUpdate samples can be added without overflow.
using Gradient = std::vector<std::int64_t>;
inline constexpr std::uint64_t kMaxSamplesOfUpdate = std::uint64_t{1} << 20U;

// A part of the endless sequence of samples.
struct SampleRange {
    std::uint64_t first = 0, count = 0;
};
// Steps count from 0.
[[nodiscard]] constexpr SampleRange batchOf(std::uint64_t step, std::uint64_t batch) { return {step * batch, batch}; }
// The shares of all workers make up the whole, and differ by at most one sample. The first is a largest one.
[[nodiscard]] constexpr SampleRange shareOf(SampleRange whole, std::uint64_t worker, std::uint64_t workers) {
    const std::uint64_t each = whole.count / workers, rest = whole.count % workers;
    return {whole.first + worker * each + (worker < rest ? worker : rest), each + (worker < rest ? 1 : 0)};
}

// A model's quality on held-out samples.
struct Assessment {
    double loss = 0;                      // finite
    std::optional<double> accuracy = {};  // 0 to 1; set only for classifiers
};

// Immutable: any number of threads may use one. All spans have weightCount() elements.
class Learner {
public:
    virtual ~Learner() = default;

    [[nodiscard]] virtual std::size_t weightCount() const = 0;
    // Drawn from the seed.
    [[nodiscard]] virtual Weights firstWeights() const = 0;
    // Adds the gradient of each sample's loss to `sum`.
    virtual void addGradient(std::span<const double> weights, SampleRange samples, std::span<std::int64_t> sum) const = 0;
    [[nodiscard]] virtual Assessment assess(std::span<const double> weights) const = 0;

    // Subtracts `rate` times the mean gradient. `samples` is positive. Also works on a slice of the weights with the matching
    // slice of the sum.
    static void descend(std::span<double> weights, std::span<const std::int64_t> sum, std::uint64_t samples, double rate);
};

// The loss has grown so far above that of the first weights that training is of no more use.
[[nodiscard]] constexpr bool hasDiverged(double loss, double firstLoss) { return loss > 100 * firstLoss; }

// The quadratic has the largest curvature 1, so that its rate is the product that decides on stability.
[[nodiscard]] std::unique_ptr<const Learner> makeLearner(const Learning& learning);
// The same as makeLearner(learning)->weightCount().
[[nodiscard]] std::size_t learnerWeights(const Learning& learning);

// The weights that one worker reaches, which equal those of any number of synchronous workers.
[[nodiscard]] Weights trainAlone(const Learner& learner, std::uint64_t steps, std::uint64_t batch, double rate);

}  // namespace loom
