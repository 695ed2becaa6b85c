// Dawid and Skene 1979: the classes of items and the confusion of workers, by expectation maximisation.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "core/base/progress.h"
#include "core/features/crowd/model/label_set.h"
#include "core/features/crowd/model/posteriors.h"

namespace loom {

struct DawidSkeneSettings {
    double smoothing = 0.01;  // added to every count of a confusion matrix
    std::uint32_t iterations = 100;
    double tolerance = 1e-6;  // the fit ends when no posterior changes by more than this
};

struct DawidSkeneFit {
    Posteriors posteriors;
    std::vector<double> shares;  // by class
    double logLikelihood = 0;
    std::uint32_t iterations = 0;
    bool converged = false;
    // Set if full confusion matrices would be too large for the memory and the data. Each worker then has one accuracy and errs
    // uniformly.
    bool oneCoin = false;
};

// Starts from the shares of the votes; every answer counts, also a repeated one. Items that have a class in `known` keep it.
// The posteriors are the same with every compiler. A cancelled fit stops after the step that it is in.
[[nodiscard]] DawidSkeneFit fitDawidSkene(const LabelSet& set, const DawidSkeneSettings& settings = {},
                                          std::span<const Label> known = {}, const Progress* progress = nullptr);

}  // namespace loom
