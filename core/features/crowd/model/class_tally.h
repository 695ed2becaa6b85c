// Sums per class for one item at a time. The cost depends only on the classes that occur.
#pragma once

#include <algorithm>
#include <cstddef>
#include <vector>

#include "core/features/crowd/model/posteriors.h"

namespace loom {

class ClassTally {
public:
    explicit ClassTally(std::size_t classes) : places_(classes, kNoLabel) {}

    void add(Label label, double amount) {
        if (places_[label] == kNoLabel) {
            places_[label] = static_cast<Label>(sums_.size());
            sums_.push_back({label, 0});
        }
        sums_[places_[label]].chance += amount;
    }
    // Returns the sums in class order and resets the tally. The result is valid until the next call.
    std::vector<ClassChance>& take() {
        for (const ClassChance& sum : sums_) places_[sum.label] = kNoLabel;
        std::ranges::sort(sums_, {}, &ClassChance::label);
        taken_.swap(sums_);
        sums_.clear();
        return taken_;
    }
    std::vector<ClassChance>& count(std::span<const VoteGroups::Entry> votes, double each = 1) {
        for (const VoteGroups::Entry& vote : votes) add(vote.label, each);
        return take();
    }

private:
    std::vector<Label> places_;  // positions in sums_, by class
    std::vector<ClassChance> sums_, taken_;
};

}  // namespace loom
