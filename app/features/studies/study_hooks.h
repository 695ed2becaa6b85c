// What other features add to comparisons, through Feature::of().
#pragma once

namespace loom {

class ChartBoard;
class Studio;

struct StudyHooks {
    // Charts beneath the compared runs; hidden while they are empty.
    ChartBoard* (*makeComparisonCharts)(Studio&) = nullptr;

    bool operator==(const StudyHooks&) const = default;
};

}  // namespace loom
