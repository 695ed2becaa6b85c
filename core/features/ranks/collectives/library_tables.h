// The selection tables of the libraries, for reductions that commute. Internal to this folder.
#pragma once

#include <cstdint>
#include <limits>
#include <vector>

#include "core/features/ranks/collectives/collective.h"

namespace loom {

struct LibraryAlgorithm {
    const char* theirs = "";
    CollectiveAlgorithm ours = CollectiveAlgorithm::automatic;  // our algorithm that is closest to the library's
};

// For one kind and one number of ranks, the first row whose limit is above Collective::bytes holds. The last has no limit.
struct LibraryRow {
    LibraryAlgorithm algorithm;
    double belowBytes = std::numeric_limits<double>::infinity();
};

std::vector<LibraryRow> mpichRows(CollectiveKind kind, std::uint32_t ranks);
std::vector<LibraryRow> openMpiRows(CollectiveKind kind, std::uint32_t ranks);

}  // namespace loom
