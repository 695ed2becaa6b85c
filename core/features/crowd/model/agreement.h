// Agreement beyond chance: 1 is perfect, 0 is chance. nan where there is nothing to compare, or only one class.
#pragma once

#include "core/features/crowd/model/label_set.h"
#include "core/features/crowd/model/posteriors.h"

namespace loom {

// Agreement between pairs of answers to the same item. Items may have different numbers of answers; those with one do not count.
struct Agreement {
    double observed = 0;           // the share of an item's pairs that agree, as a mean over items
    double fleissKappa = 0;        // Fleiss 1971
    double krippendorffAlpha = 0;  // nominal; Krippendorff 2011
};
[[nodiscard]] Agreement agreementOf(const LabelSet& set);

// Cohen's kappa (1960) between the rows and columns of a confusion matrix.
struct CohenKappa {
    double answers = 0;
    double observed = 0, chance = 0;  // observed agreement and agreement by chance, as shares
    [[nodiscard]] double of(double share) const { return (share - chance) / (1 - chance); }
    [[nodiscard]] double value() const { return of(observed); }
};
[[nodiscard]] CohenKappa cohenKappa(const Confusion& confusion);
// The agreement of two workers, on the items that both answered; of repeated answers the first counts.
[[nodiscard]] CohenKappa cohenKappa(const LabelSet& set, std::uint32_t first, std::uint32_t second);

}  // namespace loom
