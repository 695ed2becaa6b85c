#include "core/features/crowd/model/agreement.h"

#include <map>
#include <utility>

#include "core/features/crowd/model/class_tally.h"

namespace loom {

// Fleiss' kappa weighs all items alike, Krippendorff's alpha all answers.
Agreement agreementOf(const LabelSet& set) {
    const VoteGroups byItem = VoteGroups::byItem(set);
    ClassTally tally(set.classes.size());
    std::vector<double> itemsOfClass(set.classes.size()), answersOfClass(set.classes.size());
    double items = 0, answers = 0, agreeingItems = 0, agreeingAnswers = 0;
    for (std::size_t item = 0; item < byItem.size(); ++item) {
        const auto count = static_cast<double>(byItem[item].size());
        if (count < 2) continue;
        double pairs = 0;
        for (const auto& [label, votes] : tally.count(byItem[item])) {
            pairs += votes * (votes - 1);
            itemsOfClass[label] += votes / count;
            answersOfClass[label] += votes;
        }
        ++items;
        answers += count;
        agreeingItems += pairs / (count * (count - 1));
        agreeingAnswers += pairs / (count - 1);
    }
    CohenKappa fleiss{items, agreeingItems / items, 0}, krippendorff{answers, agreeingAnswers / answers, 0};
    for (const double share : itemsOfClass) fleiss.chance += share * share / (items * items);
    for (const double votes : answersOfClass) krippendorff.chance += votes * (votes - 1) / (answers * (answers - 1));
    return {fleiss.observed, fleiss.value(), krippendorff.value()};
}

CohenKappa cohenKappa(const Confusion& confusion) {
    CohenKappa kappa;
    std::map<Label, std::pair<double, double>> margins;
    for (const Confusion::Cell& cell : confusion.cells) {
        kappa.answers += cell.count;
        if (cell.truth == cell.said) kappa.observed += cell.count;
        margins[cell.truth].first += cell.count;
        margins[cell.said].second += cell.count;
    }
    for (const auto& [label, sums] : margins) kappa.chance += sums.first * sums.second;
    kappa.observed /= kappa.answers;
    kappa.chance /= kappa.answers * kappa.answers;
    return kappa;
}

CohenKappa cohenKappa(const LabelSet& set, std::uint32_t first, std::uint32_t second) {
    std::vector<Label> ofFirst(set.items.size(), kNoLabel);
    for (const Vote& vote : set.votes)
        if (vote.worker == first && ofFirst[vote.item] == kNoLabel) ofFirst[vote.item] = vote.label;
    Confusion pairs;
    for (const Vote& vote : set.votes)
        if (vote.worker == second && ofFirst[vote.item] != kNoLabel)
            pairs.cells.push_back({std::exchange(ofFirst[vote.item], kNoLabel), vote.label, 1});
    return cohenKappa(sumOfConfusions({&pairs, 1}));
}

}  // namespace loom
