// What an object store and its caches did in a run.
#pragma once

#include <cstdint>

#include "core/model/record/trace.h"

namespace loom {

struct StorageLayout;

struct ObjectTraffic {
    std::uint64_t gets = 0, puts = 0;   // requests, counting every part of every attempt
    std::uint64_t throttled = 0;        // transfers that waited for a limit of requests
    std::uint64_t reads = 0, hits = 0;  // files that nodes began to read, and those of them that their cache had
    std::uint64_t evictions = 0;
    double hitBytes = 0;
    double storedBytes = 0;  // at the end of the run

    [[nodiscard]] double hitRate() const { return reads > 0 ? static_cast<double>(hits) / static_cast<double>(reads) : 0; }
};

// Records that name no file of the layout are passed over.
ObjectTraffic objectTrafficOf(const StorageLayout& layout, const Trace& trace);

}  // namespace loom
