// Forecasts the accuracy with more or fewer answers per item.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "core/features/crowd/model/label_study.h"

namespace loom {

inline constexpr std::uint32_t kMaxFurtherAnswers = 100;

struct ForecastPoint {
    double answersPerItem = 0;
    std::uint32_t more = 0;             // answers added to each item; 0 for points that use only recorded answers
    double price = 0;                   // cost relative to the recorded set; negative with fewer answers
    bool measured = false;              // recorded answers against the truth, with nothing drawn from the model
    ByAggregation<ShareBand> accuracy;  // the mean, and the band of 90 % of the draws
};

struct LabelForecast {
    // Sorted by answers per item, up to LabelStudySettings::more additional ones; empty without votes.
    std::vector<ForecastPoint> points;
    std::size_t now = 0;  // index of the point for the recorded set
    std::uint32_t draws = 0;
    std::uint32_t items = 0;      // items per draw; a large set is sampled
    double difficultySpread = 0;  // the fitted deviation of items, in log odds of a right answer
};

// A parametric bootstrap. Further answers come from the set's own people, with their confusion and the item's difficulty. Items
// without a truth are drawn again altogether; errors that all workers share are invisible there, so the result is too hopeful.
// Cancelled as studyLabels is.
[[nodiscard]] LabelForecast forecastAnswers(const LabelSet& set, const LabelStudy& study, const LabelStudySettings& settings = {},
                                            const Progress* progress = nullptr);

}  // namespace loom
