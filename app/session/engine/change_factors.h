// Chooses, among quantities of a run and its baseline, the one that explains why a result has moved. Thread-safe.
#pragma once

#include <vector>

#include "core/results/measures/measures.h"

namespace loom {

struct ChangeFactor {
    Text clause{};  // %1 stands for the run's value, and %2 for the baseline's
    double now = 0, before = 0;
    MeasureUnit unit = MeasureUnit::number;
    bool isInverse = false;  // more of it lowers the result

    // A difference that rounding hides counts as none.
    [[nodiscard]] bool hasMoved() const;
    [[nodiscard]] Message text() const;
};

// The metrics of two runs under one system.
struct FigurePair {
    const Run &run, &baseline;

    // A missing metric counts as 0.
    [[nodiscard]] ChangeFactor operator()(const char* name, MeasureUnit unit, const Text& clause = {},
                                          bool isInverse = false) const;
};

// The parts add up to the result. Names the one that has moved it most; empty if the result has not moved.
Message reasonAmongParts(const std::vector<ChangeFactor>& parts);
// Names the first factor that has moved in the direction that moves the result as it did, so causes must precede their
// effects. Empty if there is none.
Message reasonAmongFactors(const ChangeFactor& result, const std::vector<ChangeFactor>& factors);

// Empty unless a feature explains the difference of these complete simulated runs. Defined in app/pages/general.
Message featureReasonOf(const Run& run, const Run& baseline);

}  // namespace loom
