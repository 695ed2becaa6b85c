#include "core/features/crowd/model/one_coin.h"

#include <algorithm>
#include <cmath>

#include "core/base/portable.h"
#include "core/features/crowd/model/class_tally.h"
#include "core/features/crowd/model/crowd_formulas.h"

namespace loom {

namespace {

constexpr std::size_t kMaxUnnamedClasses = 16;

// Turns log weights into probabilities that sum to 1. Returns the logarithm of the original sum.
double normaliseLogChances(std::vector<ClassChance>& chances) {
    const double most = std::ranges::max(chances, {}, &ClassChance::chance).chance;
    double sum = 0;
    for (ClassChance& each : chances) sum += each.chance = portable(std::exp(each.chance - most));
    for (ClassChance& each : chances) each.chance /= sum;
    return most + std::log(sum);
}

}  // namespace

Posteriors voteShares(const VoteGroups& byItem, std::size_t classes) {
    Posteriors shares;
    ClassTally tally(classes);
    for (std::size_t item = 0; item < byItem.size(); ++item) {
        std::vector<ClassChance>& counts = tally.count(byItem[item]);
        for (ClassChance& each : counts) each.chance /= static_cast<double>(byItem[item].size());
        shares.add(counts);
    }
    return shares;
}

std::vector<double> accuraciesBy(const LabelSet& set, const Posteriors& posteriors, double prior) {
    std::vector<double> right(set.workers.size(), prior), answers(set.workers.size(), 2 * prior);
    for (const Vote& vote : set.votes) {
        right[vote.worker] += posteriors.chance(vote.item, vote.label);
        ++answers[vote.worker];
    }
    for (std::size_t worker = 0; worker < right.size(); ++worker) right[worker] /= answers[worker];
    return right;
}

WeighedVotes weighVotes(const VoteGroups& byItem, std::span<const double> accuracies, std::span<const double> shares,
                        std::span<const Label> known) {
    const int classes = std::max(static_cast<int>(shares.size()), 2);
    std::vector<double> weights, logErrors, logShares;
    for (const double accuracy : accuracies) {
        weights.push_back(portable(laws::voteWeight(accuracy, classes)));
        logErrors.push_back(std::log((1 - accuracy) / (classes - 1)));
    }
    for (const double share : shares) logShares.push_back(portable(std::log(std::max(share, 1e-30))));

    WeighedVotes weighed;
    ClassTally tally(shares.size());
    for (std::size_t item = 0; item < byItem.size(); ++item) {
        for (const VoteGroups::Entry& vote : byItem[item]) {
            tally.add(vote.label, weights[vote.other]);
            weighed.logLikelihood += logErrors[vote.other];
        }
        if (!byItem[item].empty() && shares.size() <= kMaxUnnamedClasses)
            for (std::size_t label = 0; label < shares.size(); ++label) tally.add(static_cast<Label>(label), 0);
        std::vector<ClassChance>& chances = tally.take();
        for (ClassChance& each : chances) each.chance += logShares[each.label];
        if (!chances.empty()) weighed.logLikelihood += normaliseLogChances(chances);
        if (!known.empty() && known[item] != kNoLabel) chances.assign(1, {known[item], 1});
        weighed.posteriors.add(chances);
    }
    return weighed;
}

}  // namespace loom
