// Whether a collective has left the right numbers, by its definition in the MPI standard and not by its algorithm.
#pragma once

#include <cstdint>
#include <span>

#include "core/features/ranks/collectives/collective.h"

namespace loom {

// Every element differs from rank to rank and from place to place.
void fillForProof(std::span<std::int64_t> buffer, std::uint32_t place);
// All `ranks` must have filled their buffers with fillForProof().
[[nodiscard]] bool holdsResult(std::span<const std::int64_t> buffer, const Collective& collective, std::uint32_t ranks,
                               std::uint32_t place);

}  // namespace loom
