// Aggregates the answers to each item into one label.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/crowd/model/dawid_skene.h"
#include "core/features/crowd/model/label_set.h"

namespace loom {

enum class Aggregation : std::uint8_t { majority, weighted, dawidSkene };
inline constexpr Aggregation kAggregations[] = {Aggregation::majority, Aggregation::weighted, Aggregation::dawidSkene};
// "majority", "weighted", "dawid-skene".
[[nodiscard]] const char* aggregationName(Aggregation method);

struct Verdicts {
    std::vector<Label> labels;       // by item; kNoLabel without a vote
    std::vector<double> confidence;  // by item: the share of the votes, or the posterior
    std::vector<double> accuracy;    // by worker, as the method estimates it without the truth
};

// Aggregates without ground truth. Weighted votes take each worker's accuracy from agreement with the majority.
[[nodiscard]] Verdicts aggregate(const LabelSet& set, Aggregation method, const DawidSkeneSettings& settings = {},
                                 const Progress* progress = nullptr);
[[nodiscard]] Verdicts verdictsOf(const LabelSet& set, const Posteriors& posteriors);

}  // namespace loom
