// The parameters of a distributed file system, checked; storage_registry.cpp says what each means.
#pragma once

#include <cstdint>
#include <limits>

#include "core/base/spec.h"
#include "core/base/time.h"

namespace loom {

struct FileSystemSettings {
    std::uint32_t width = 3;                                    // replicas of a block, or units of its code
    std::uint32_t needed = 1;                                   // replicas or units needed to read a block
    Spec placement;                                             // an entry of blockPlacementRegistry()
    double block = 0;                                           // B of a full replica or unit
    double packet = 0;                                          // B
    double capacity = std::numeric_limits<double>::infinity();  // B of a node

    Time stale, dead;  // silence after which a node is stale, or dead
    Time timeout;      // time that a client loses on a node that is down and not yet stale
    Time failover;
    bool crashWipes = false;

    Time interval;           // time between two rounds of repairs
    std::uint32_t work = 0;  // blocks repaired per round and live node
    std::uint32_t streams = 0, hardStreams = 0;
    double rate = 0;  // B/s of one stream; 0: no limit
    Time retry;
    double decode = 0;  // B/s

    bool checksums = true;
    Time scan;  // zero: no scanner

    bool balancer = false;
    double threshold = 0;
    double balanceRate = 0;  // B/s

    [[nodiscard]] bool coded() const { return needed > 1; }
};

}  // namespace loom
