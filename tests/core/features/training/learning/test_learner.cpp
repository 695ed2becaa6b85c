// The small models: their gradients, what they learn, and that neither depends on the number of workers.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cmath>
#include <deque>

#include "core/features/training/learning/learner.h"
#include "core/model/laws/training.h"

namespace loom::test {
namespace {

std::unique_ptr<const Learner> learnerOf(Learning::Model model, std::uint32_t width) {
    return makeLearner({.model = model, .width = width});
}

Gradient gradientOf(const Learner& learner, const Weights& weights, SampleRange samples) {
    Gradient sum(learner.weightCount());
    learner.addGradient(weights, samples, sum);
    return sum;
}

// Every gradient is of the weights of `staleness` updates ago.
bool divergesWithStaleness(std::size_t staleness, double rate) {
    const auto learner = learnerOf(Learning::Model::quadratic, 2);
    std::deque<Weights> history(staleness + 1, learner->firstWeights());
    const double firstLoss = learner->assess(history.back()).loss;
    for (std::uint64_t step = 0; step < 8000; ++step) {
        history.push_back(history.back());
        Learner::descend(history.back(), gradientOf(*learner, history.front(), batchOf(step, 1)), 1, rate);
        history.pop_front();
        if (hasDiverged(learner->assess(history.back()).loss, firstLoss)) return true;
    }
    return false;
}

TEST(Learner, StaleDescentIsStableUpToTheLimitOfLevinAndMay) {
    for (const std::size_t staleness : {0U, 1U, 2U, 4U, 8U, 16U}) {
        const double limit = laws::staleDescentLimit(static_cast<double>(staleness));
        EXPECT_FALSE(divergesWithStaleness(staleness, 0.98 * limit)) << staleness;
        EXPECT_TRUE(divergesWithStaleness(staleness, 1.03 * limit)) << staleness;
    }
}

TEST(Learner, TheDigitNetworkLearnsDigitsThatItHasNeverSeen) {
    const auto learner = learnerOf(Learning::Model::digits, 16);
    const Assessment before = learner->assess(learner->firstWeights());
    EXPECT_NEAR(before.loss, std::log(10.0), 0.2);
    EXPECT_LT(*before.accuracy, 0.25);
    const Assessment after = learner->assess(trainAlone(*learner, 200, 32, 0.3));
    EXPECT_LT(after.loss, 0.4);
    EXPECT_GT(*after.accuracy, 0.9);
}

// The training digits and the held-out ones come from the same writers, so the two losses have nearly the same slope.
TEST(Learner, TheGradientOfTheDigitNetworkIsTheSlopeOfItsLoss) {
    const auto learner = learnerOf(Learning::Model::digits, 8);
    const Weights first = learner->firstWeights();
    Weights moved = first;
    constexpr double kRate = 1e-2;
    Learner::descend(moved, gradientOf(*learner, first, {0, 1347}), 1347, kRate);
    double expected = 0;
    for (std::size_t index = 0; index < first.size(); ++index) expected += std::pow(first[index] - moved[index], 2) / kRate;
    EXPECT_NEAR((learner->assess(first).loss - learner->assess(moved).loss) / expected, 1, 0.1);
}

TEST(Learner, AModelThatDivergesKeepsAFiniteLoss) {
    for (const Learning::Model model : {Learning::Model::quadratic, Learning::Model::digits}) {
        const auto learner = learnerOf(model, 4);
        EXPECT_TRUE(std::isfinite(learner->assess(trainAlone(*learner, 100, 4, 1e9)).loss));
    }
}

RC_GTEST_PROP(Learner, TheSharesOfAnyNumberOfWorkersAddUpToTheSameGradient, (bool digits, std::uint16_t step)) {
    const auto batch = *rc::gen::inRange<std::uint64_t>(1, 20), workers = *rc::gen::inRange<std::uint64_t>(1, 9);
    const Learning learning{.model = digits ? Learning::Model::digits : Learning::Model::quadratic, .width = 5, .seed = step};
    const auto learner = makeLearner(learning);
    RC_ASSERT(learner->weightCount() == learnerWeights(learning));
    const Weights weights = learner->firstWeights();
    Gradient sum(weights.size());
    for (std::uint64_t worker = workers; worker-- > 0;)
        learner->addGradient(weights, shareOf(batchOf(step, batch), worker, workers), sum);
    RC_ASSERT(sum == gradientOf(*learner, weights, batchOf(step, batch)));
}

}  // namespace
}  // namespace loom::test
