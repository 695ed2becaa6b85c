// Which algorithm a library takes for a collective, and why.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/result.h"
#include "core/features/ranks/collectives/collective.h"
#include "core/features/ranks/collectives/collective_group.h"
#include "core/features/ranks/collectives/collective_names.h"

namespace loom {

enum class CollectiveLibrary : std::uint8_t {
    mpich,
    openMpi,  // Open MPI's component coll/tuned
    nccl,     // rings, in two levels where several servers have several ranks each
    fastest,  // no library: the algorithm that is fastest by formula
};

[[nodiscard]] const CollectiveNames& collectiveNamesOf(CollectiveLibrary library);
[[nodiscard]] std::vector<std::string> collectiveLibraryNames();
Result<CollectiveLibrary> parseCollectiveLibrary(std::string_view text);

struct CollectiveChoice {
    Collective collective;  // with its algorithm, and the segments of a pipelined one
    bool asked = false;     // the caller had named the algorithm
    // The row of the library's table: for this many ranks it holds from `fromBytes` to below `belowBytes` of Collective::bytes.
    double fromBytes = 0, belowBytes = std::numeric_limits<double>::infinity();
    // The library's name for the algorithm. If it is not modelled, `collective` has the closest one that is.
    const char* theirs = "";
};

// Keeps the algorithm and segments if the collective names them. Otherwise a pipeline gets the library's segment count, or the
// best by its formula.
[[nodiscard]] CollectiveChoice chooseCollective(const Collective& collective, CollectiveLibrary library,
                                                const CollectiveGroup& group, const CollectiveCosts& costs = {});

}  // namespace loom
