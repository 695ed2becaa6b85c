#include "core/features/crowd/model/aggregation.h"

#include <algorithm>

#include "core/features/crowd/model/one_coin.h"

namespace loom {

namespace {

// Splits each item equally among the classes with the most votes.
Posteriors winnersOfVotes(const Posteriors& shares) {
    Posteriors winners;
    std::vector<ClassChance> tied;
    for (std::size_t item = 0; item < shares.size(); ++item) {
        const double most = shares.likeliest(item).chance;
        tied.clear();
        for (const ClassChance& each : shares[item])
            if (each.chance == most) tied.push_back(each);
        for (ClassChance& each : tied) each.chance = 1 / static_cast<double>(tied.size());
        winners.add(tied);
    }
    return winners;
}

Verdicts likeliestClasses(const Posteriors& posteriors, std::vector<double> accuracies) {
    Verdicts verdicts{{}, {}, std::move(accuracies)};
    for (std::size_t item = 0; item < posteriors.size(); ++item) {
        const ClassChance best = posteriors.likeliest(item);
        verdicts.labels.push_back(best.label);
        verdicts.confidence.push_back(best.chance);
    }
    return verdicts;
}

}  // namespace

const char* aggregationName(Aggregation method) {
    constexpr const char* kNames[] = {"majority", "weighted", "dawid-skene"};
    return kNames[static_cast<std::size_t>(method)];
}

Verdicts aggregate(const LabelSet& set, Aggregation method, const DawidSkeneSettings& settings, const Progress* progress) {
    if (method == Aggregation::dawidSkene) return verdictsOf(set, fitDawidSkene(set, settings, {}, progress).posteriors);
    const VoteGroups byItem = VoteGroups::byItem(set);
    const Posteriors shares = voteShares(byItem, set.classes.size()), winners = winnersOfVotes(shares);
    if (method == Aggregation::majority) return likeliestClasses(shares, accuraciesBy(set, winners));
    // Laplace's rule keeps the weight of somebody who always agreed finite.
    const std::vector<double> accuracies = accuraciesBy(set, winners, 1), evenShares(set.classes.size(), 1);
    return likeliestClasses(weighVotes(byItem, accuracies, evenShares).posteriors, accuracies);
}

Verdicts verdictsOf(const LabelSet& set, const Posteriors& posteriors) {
    return likeliestClasses(posteriors, accuraciesBy(set, posteriors));
}

}  // namespace loom
