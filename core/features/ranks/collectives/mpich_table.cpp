// The thresholds are the defaults of MPICH's control variables (MPIR_CVAR_BCAST_SHORT_MSG_SIZE and the like), as Thakur,
// Rabenseifner and Gropp describe them. The table of MPICH 4, maint/tuning/coll/mpir/generic.json, has the same ones but for
// all-reduce (8 B) and long broadcasts. Its variants for ranks that share a node are left out.
#include <algorithm>
#include <bit>

#include "core/features/ranks/collectives/library_tables.h"

namespace loom {

std::vector<LibraryRow> mpichRows(CollectiveKind kind, std::uint32_t ranks) {
    using enum CollectiveAlgorithm;
    const bool powerOfTwo = std::has_single_bit(ranks);
    // A reduction is short up to 2,048 B, and with fewer elements (here of 8 B) than the power of two that takes part.
    const double shortReduction = std::max(2049.0, 8.0 * std::bit_floor(ranks));
    switch (kind) {
        case CollectiveKind::barrier:
            return {{{"dissemination", dissemination}}};
        case CollectiveKind::broadcast: {
            const LibraryAlgorithm tree{"binomial", binomialFar}, round{"scatter_ring_allgather", scatterRing};
            if (ranks < 8) return {{tree}};
            if (!powerOfTwo) return {{tree, 12288}, {round}};
            return {{tree, 12288}, {{"scatter_recursive_doubling_allgather", scatterDoubling}, 524288}, {round}};
        }
        case CollectiveKind::reduce:
            return {{{"binomial", binomial}, shortReduction}, {{"reduce_scatter_gather", rabenseifnerNear}}};
        case CollectiveKind::allReduce:
            return {{{"recursive_doubling", doubling}, shortReduction}, {{"reduce_scatter_allgather", rabenseifnerNear}}};
        case CollectiveKind::reduceScatter:
            return {{{"recursive_halving", halving}, 524288}, {{"pairwise", pairwise}}};
        case CollectiveKind::gather:
        case CollectiveKind::scatter:
            return {{{"binomial", binomial}}};
        case CollectiveKind::allGather:
            if (powerOfTwo) return {{{"recursive_doubling", doubling}, 524288}, {{"ring", ring}}};
            return {{{"brucks", bruck}, 81920}, {{"ring", ring}}};
        case CollectiveKind::allToAll: {  // the thresholds apply to the bytes between one pair of ranks
            const LibraryRow medium{{"scattered", flat}, 32768.0 * ranks + 1}, rest{{"pairwise", pairwise}};
            if (ranks < 8) return {medium, rest};
            return {{{"brucks", bruck}, 256.0 * ranks + 1}, medium, rest};
        }
        case CollectiveKind::scan:
            break;
    }
    return {{{"recursive_doubling", doubling}}};
}

}  // namespace loom
