// Which kind of node to add. After cluster-autoscaler/expander of kubernetes/autoscaler.
#pragma once

#include <cstdint>
#include <span>

#include "core/base/rng.h"
#include "core/features/scaling/bin_packing.h"

namespace loom {

enum class Expander : std::uint8_t { leastWaste, random, mostPods, leastNodes, price, priority };

// Chooses one of `options`, which must not be empty. Ties are broken at random.
const NodeEstimate& expand(Expander expander, std::span<const NodeEstimate> options, const FleetView& view, RandomStream& draws);

}  // namespace loom
