// What a reduce asks of a shuffle, and what it hears when that goes wrong.
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "core/base/function.h"
#include "sim/features/systems/system_driver.h"

namespace loom {

// A fetch from one node has broken.
struct FetchFailure {
    NodeId from;
    Reason reason = Reason::none;
    std::vector<std::uint32_t> maps = {};  // the maps whose outputs it was to bring; not empty
};

struct FetchOrder {
    static constexpr std::uint32_t kAllMaps = ~std::uint32_t{0};

    AttemptId attempt;
    double share = 0;  // the share of each map's output that it fetches, 0 to 1
    std::uint32_t firstMap = 0, endMap = kAllMaps;
    std::uint32_t copies = 0;  // other nodes that it fetches from at once; 0 means no limit
    double maxRate = 0;        // B/s from all other nodes together; 0 means no limit
    bool readsDisk = true;     // the holder reads its disk
    double diskShare = 0;      // the share that the reader writes to its disk on arrival
    // Called when everything has arrived.
    Function<void()> done = {};
    // The fetch goes on with the other nodes. What it lacks from this one waits for retry(), or, once it is unregistered, for the
    // next output of its map. The driver may also stop the attempt.
    Function<void(const FetchFailure&)> broken = {};
    // False: it waits for no output that is not registered, but tells `broken` of it, with Reason::outputLost.
    bool waits = true;

    // How many of the shuffle's maps it fetches from.
    [[nodiscard]] std::uint32_t mapsOf(std::uint32_t all) const {
        return std::min(endMap, all) - std::min({firstMap, endMap, all});
    }
};

}  // namespace loom
