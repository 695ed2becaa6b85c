#include "core/features/training/learning/federation.h"

#include <algorithm>
#include <bit>
#include <cassert>
#include <cmath>
#include <numeric>
#include <utility>

#include "core/base/rng.h"
#include "core/base/stable_sort.h"
#include "core/features/training/learning/digits.h"
#include "core/features/training/learning/models.h"

namespace loom {

Federation::Federation(const Learning& learning, std::span<const double> shares, double skew)
    : rate_(learning.rate), pooled_{makeLearner(learning), trainingDigitCount(), kDigitClasses} {
    assert(learning.model == Learning::Model::digits && shares.size() <= pooled_.examples);
    const auto partOf = [](std::size_t count, double share) {
        return static_cast<std::size_t>(std::round(share * static_cast<double>(count)));
    };
    std::vector<std::size_t> left(pooled_.examples), sorted;
    std::iota(left.begin(), left.end(), std::size_t{0});
    RandomStream random(learning.seed, Purpose::learning, 3);
    const auto draw = [&] {
        const std::size_t example = std::exchange(left[random.below(left.size())], left.back());
        left.pop_back();
        return example;
    };
    const std::size_t spare = pooled_.examples - shares.size();
    double before = 0;
    for (const double share : shares) {
        sites_.push_back({nullptr, 1 + partOf(spare, before + share) - partOf(spare, before)});
        before += share;
        for (std::size_t i = partOf(sites_.back().examples, skew); i > 0; --i) sorted.push_back(draw());
    }
    stableSort(sorted, {}, trainingDigitLabel);
    std::size_t next = 0;
    for (Dataset& site : sites_) {
        std::vector<std::size_t> examples(site.examples);
        unsigned labels = 0;
        for (std::size_t i = 0; i < examples.size(); ++i) {
            examples[i] = i < partOf(site.examples, skew) ? sorted[next++] : draw();
            labels |= 1U << trainingDigitLabel(examples[i]);
        }
        site.classes = static_cast<std::size_t>(std::popcount(labels));
        site.learner = makeDigitNetwork(learning.width, learning.seed, std::move(examples));
    }
    assert(left.empty() && next == sorted.size());
}

Weights Federation::train(const Dataset& data, Weights weights, LocalSteps steps) const {
    const std::uint64_t batch = std::min<std::uint64_t>(steps.batch, data.examples);
    Gradient sum;
    for (std::uint64_t step = steps.first; step < steps.end; ++step) {
        sum.assign(weights.size(), 0);
        data.learner->addGradient(weights, batchOf(step, batch), sum);
        Learner::descend(weights, sum, batch, rate_);
    }
    return weights;
}

Weights Federation::average(std::span<const std::uint32_t> reporting, const Weights& weights, LocalSteps steps) const {
    assert(!reporting.empty());
    Weights mean(weights.size());
    double total = 0;
    for (const std::uint32_t site : reporting) {
        const Weights local = train(sites_[site], weights, steps);
        const auto examples = static_cast<double>(sites_[site].examples);
        for (std::size_t i = 0; i < mean.size(); ++i) mean[i] += examples * local[i];
        total += examples;
    }
    for (double& weight : mean) weight /= total;
    return mean;
}

}  // namespace loom
