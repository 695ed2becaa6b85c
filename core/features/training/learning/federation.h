// The training digits, divided among sites, and federated averaging on them (McMahan et al., AISTATS 2017, algorithm 1).
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "core/features/training/learning/learner.h"

namespace loom {

// The steps from `first` up to `end`, each on `batch` examples. A smaller dataset is used whole in each step.
struct LocalSteps {
    std::uint64_t first = 0, end = 0, batch = 1;
};

// Immutable: any number of threads may use one.
class Federation {
public:
    struct Dataset {
        std::shared_ptr<const Learner> learner;
        std::size_t examples = 0, classes = 0;
    };

    // `shares` add up to 1, and each site gets at least one example. The share `skew` of a site's examples is cut from a list
    // that is sorted by label, and the others are drawn at random.
    Federation(const Learning& learning, std::span<const double> shares, double skew);

    [[nodiscard]] const std::vector<Dataset>& sites() const { return sites_; }
    [[nodiscard]] const Dataset& pooled() const { return pooled_; }

    [[nodiscard]] Weights train(const Dataset& data, Weights weights, LocalSteps steps) const;
    // Trains `weights` on each of these sites, and returns the mean of the results, weighted by their numbers of examples.
    [[nodiscard]] Weights average(std::span<const std::uint32_t> reporting, const Weights& weights, LocalSteps steps) const;

private:
    double rate_;
    Dataset pooled_;
    std::vector<Dataset> sites_;
};

}  // namespace loom
