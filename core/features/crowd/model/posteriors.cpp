#include "core/features/crowd/model/posteriors.h"

#include <algorithm>
#include <numeric>

#include "core/base/ranges.h"
#include "core/base/stable_sort.h"
#include "core/features/crowd/model/class_tally.h"

namespace loom {

namespace {

constexpr double kLeastKeptChance = 1e-9;
constexpr double kRoundingOfTies = 1e-12;

// Adds up the cells that have the same pair of classes.
Confusion mergedConfusion(std::vector<Confusion::Cell> cells) {
    stableSort(cells, {}, [](const Confusion::Cell& cell) { return std::pair(cell.truth, cell.said); });
    Confusion merged;
    for (const Confusion::Cell& cell : cells) {
        if (merged.cells.empty() || merged.cells.back().truth != cell.truth || merged.cells.back().said != cell.said)
            merged.cells.push_back(cell);
        else
            merged.cells.back().count += cell.count;
    }
    return merged;
}

}  // namespace

VoteGroups::VoteGroups(const LabelSet& set, std::size_t groups, std::uint32_t Vote::*key, std::uint32_t Vote::*other)
    : begins_(groups + 1), entries_(set.votes.size()) {
    for (const Vote& vote : set.votes) ++begins_[vote.*key + 1];
    std::partial_sum(begins_.begin(), begins_.end(), begins_.begin());
    std::vector<std::uint32_t> next = begins_;
    for (const Vote& vote : set.votes) entries_[next[vote.*key]++] = {vote.*other, vote.label};
}

void Posteriors::add(std::span<const ClassChance> chances) {
    for (const ClassChance& each : chances)
        if (each.chance >= kLeastKeptChance) chances_.push_back(each);
    begins_.push_back(chances_.size());
}

double Posteriors::chance(std::size_t item, Label label) const {
    const std::span<const ClassChance> chances = (*this)[item];
    const auto found = ranges::lower_bound(chances, label, {}, &ClassChance::label);
    return found != chances.end() && found->label == label ? found->chance : 0;
}

ClassChance Posteriors::likeliest(std::size_t item) const {
    ClassChance best;
    for (const ClassChance& each : (*this)[item])
        if (each.chance > best.chance + kRoundingOfTies) best = each;
    return best;
}

std::span<const Confusion::Cell> Confusion::row(Label truth) const {
    return {ranges::lower_bound(cells, truth, {}, &Cell::truth), ranges::upper_bound(cells, truth, {}, &Cell::truth)};
}

double Confusion::count(Label truth, Label said) const {
    const std::span<const Cell> ofTruth = row(truth);
    const auto found = ranges::lower_bound(ofTruth, said, {}, &Cell::said);
    return found != ofTruth.end() && found->said == said ? found->count : 0;
}

double Confusion::answers(Label truth) const {
    double sum = 0;
    for (const Cell& cell : row(truth)) sum += cell.count;
    return sum;
}

Confusion::Cell Confusion::commonestError(Label truth) const {
    Cell most{truth, kNoLabel, 0};
    for (const Cell& cell : row(truth))
        if (cell.said != truth && cell.count > most.count) most = cell;
    return most;
}

double Confusion::chance(Label truth, Label said, std::size_t classes, double smoothing) const {
    return (count(truth, said) + smoothing) / (answers(truth) + static_cast<double>(classes) * smoothing);
}

std::vector<Confusion> confusionsOf(const LabelSet& set, const Posteriors& posteriors) {
    const VoteGroups byWorker = VoteGroups::byWorker(set);
    std::vector<Confusion> confusions;
    ClassTally truths(set.classes.size());
    for (std::size_t worker = 0; worker < byWorker.size(); ++worker) {
        std::vector<VoteGroups::Entry> votes(byWorker[worker].begin(), byWorker[worker].end());
        std::ranges::stable_sort(votes, {}, &VoteGroups::Entry::label);
        std::vector<Confusion::Cell> cells;
        for (std::size_t i = 0; i < votes.size(); ++i) {
            for (const ClassChance& truth : posteriors[votes[i].other]) truths.add(truth.label, truth.chance);
            if (i + 1 < votes.size() && votes[i + 1].label == votes[i].label) continue;
            for (const ClassChance& truth : truths.take()) cells.push_back({truth.label, votes[i].label, truth.chance});
        }
        confusions.push_back(mergedConfusion(std::move(cells)));
    }
    return confusions;
}

Confusion sumOfConfusions(std::span<const Confusion> confusions) {
    std::vector<Confusion::Cell> cells;
    for (const Confusion& confusion : confusions) cells.insert(cells.end(), confusion.cells.begin(), confusion.cells.end());
    return mergedConfusion(std::move(cells));
}

}  // namespace loom
