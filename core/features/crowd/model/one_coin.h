// Workers who have one accuracy each and err evenly: the steps that weighted votes and a fit of very many classes share.
// Inside core/features/crowd/model only.
#pragma once

#include <span>
#include <vector>

#include "core/features/crowd/model/posteriors.h"

namespace loom {

// Each item's votes as shares.
[[nodiscard]] Posteriors voteShares(const VoteGroups& byItem, std::size_t classes);

// Each worker's accuracy according to the posteriors, smoothed by adding `prior` right and `prior` wrong answers.
[[nodiscard]] std::vector<double> accuraciesBy(const LabelSet& set, const Posteriors& posteriors, double prior = 0);

struct WeighedVotes {
    Posteriors posteriors;
    double logLikelihood = 0;
};
// Bayes' rule, from the `shares` of the classes and accuracies inside (0, 1). Among many classes, only those that somebody named
// are considered. Items that have a class in `known` keep it.
[[nodiscard]] WeighedVotes weighVotes(const VoteGroups& byItem, std::span<const double> accuracies,
                                      std::span<const double> shares, std::span<const Label> known = {});

}  // namespace loom
