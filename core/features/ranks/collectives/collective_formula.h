// The formula of every algorithm, and the bandwidths that nccl-tests report.
#pragma once

#include <cstdint>

#include "core/features/ranks/collectives/collective.h"
#include "core/features/ranks/collectives/collective_group.h"

namespace loom {

// How a formula compares with a simulation in which all ranks enter together.
enum class FormulaFit : std::uint8_t {
    exact,
    atLeast,   // a lower bound: the formula ignores contention on links
    atMost,    // an upper bound: every message costs as much as the slowest, or every step waits for all ranks
    estimate,  // the formula may err in either direction
};

struct CollectiveFormula {
    double seconds = 0;     // time until the last rank leaves
    const char* text = "";  // "2(p−1)α + 2(p−1)/p·nβ + (p−1)/p·nγ"; static, as the source
    const char* source = "";
    MessageCost cost;  // α, including the overhead, and β; for a hierarchical algorithm, those between domains
    FormulaFit fit = FormulaFit::exact;
};

// The algorithm must not be `automatic`: see chooseCollective(). Takes O(log p).
[[nodiscard]] CollectiveFormula collectiveFormula(const Collective& collective, const CollectiveGroup& group,
                                                  const CollectiveCosts& costs = {});

// A sentence on why the formula is not exact; empty if it is exact.
[[nodiscard]] Text formulaNote(FormulaFit fit);

// As nccl-tests define them (doc/PERFORMANCE.md): the algorithm bandwidth is bytes / time, and the bus bandwidth that times a
// factor which makes it comparable with the bandwidth of a link. B/s; 0 for a time of 0.
[[nodiscard]] double busBandwidthFactor(CollectiveKind kind, std::uint32_t ranks);
[[nodiscard]] inline double algorithmBandwidth(double bytes, double seconds) { return seconds > 0 ? bytes / seconds : 0; }
[[nodiscard]] inline double busBandwidth(const Collective& collective, std::uint32_t ranks, double seconds) {
    return algorithmBandwidth(collective.bytes, seconds) * busBandwidthFactor(collective.kind, ranks);
}

}  // namespace loom
