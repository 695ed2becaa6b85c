// Class probabilities of items and confusion matrices of workers. Both are sparse, since a set may have thousands of classes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "core/features/crowd/model/label_set.h"

namespace loom {

// The votes of a set grouped by item or by worker, in their original order.
class VoteGroups {
public:
    struct Entry {
        std::uint32_t other = 0;  // the worker if grouped by item, the item if grouped by worker
        Label label = 0;
    };
    static VoteGroups byItem(const LabelSet& set) { return {set, set.items.size(), &Vote::item, &Vote::worker}; }
    static VoteGroups byWorker(const LabelSet& set) { return {set, set.workers.size(), &Vote::worker, &Vote::item}; }

    [[nodiscard]] std::size_t size() const { return begins_.size() - 1; }
    [[nodiscard]] std::span<const Entry> operator[](std::size_t group) const {
        return {entries_.data() + begins_[group], entries_.data() + begins_[group + 1]};
    }

private:
    VoteGroups(const LabelSet& set, std::size_t groups, std::uint32_t Vote::*key, std::uint32_t Vote::*other);

    std::vector<std::uint32_t> begins_;
    std::vector<Entry> entries_;
};

struct ClassChance {
    Label label = kNoLabel;
    double chance = 0;
};

// For each item the classes that it may have, in their order.
class Posteriors {
public:
    // Appends the next item's probabilities, dropping those below 1e-9.
    void add(std::span<const ClassChance> chances);

    [[nodiscard]] std::size_t size() const { return begins_.size() - 1; }
    [[nodiscard]] std::span<const ClassChance> operator[](std::size_t item) const {
        return {chances_.data() + begins_[item], chances_.data() + begins_[item + 1]};
    }
    [[nodiscard]] double chance(std::size_t item, Label label) const;
    // The most likely class, the first on a tie; kNoLabel if nothing is known about the item.
    [[nodiscard]] ClassChance likeliest(std::size_t item) const;

private:
    std::vector<std::size_t> begins_{0};
    std::vector<ClassChance> chances_;
};

// A confusion matrix: how often each label was given to items of each class. An item of uncertain class counts fractionally.
struct Confusion {
    struct Cell {
        Label truth = 0, said = 0;
        double count = 0;
    };
    std::vector<Cell> cells;  // the non-zero cells, sorted by truth and then by answer

    [[nodiscard]] std::span<const Cell> row(Label truth) const;
    [[nodiscard]] double count(Label truth, Label said) const;
    [[nodiscard]] double answers(Label truth) const;
    // The most frequent error in the row of `truth`; its label is kNoLabel if there is none.
    [[nodiscard]] Cell commonestError(Label truth) const;
    // P(said | truth), with `smoothing` added to each count of the row; NaN for an empty row.
    [[nodiscard]] double chance(Label truth, Label said, std::size_t classes = 0, double smoothing = 0) const;
};

// Returns one confusion matrix per worker.
[[nodiscard]] std::vector<Confusion> confusionsOf(const LabelSet& set, const Posteriors& posteriors);
[[nodiscard]] Confusion sumOfConfusions(std::span<const Confusion> confusions);

}  // namespace loom
