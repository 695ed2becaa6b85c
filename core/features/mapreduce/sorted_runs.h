// What the external sorts of a map and of a reduce write to the disk and read back.
#pragma once

#include <cstdint>

#include "core/features/mapreduce/mapreduce_settings.h"

namespace loom {

// The bytes that are read and written again until no more than `factor` runs are left for the last merge. There are `runs` of
// `bytes` each, and one of `rest` if that is not 0. The smallest go first, and the first pass takes so many that all later ones
// are full: Merger.getPassFactor of Hadoop.
double intermediateMergeBytes(std::uint64_t runs, double bytes, double rest, std::uint32_t factor);

struct SortedRuns {
    double runs = 0;    // runs on the disk before any merge
    double early = 0;   // B written while the task still makes or fetches more
    double last = 0;    // B written at the end
    double passes = 0;  // B of intermediate merges

    [[nodiscard]] double onDisk() const { return early + last; }
};

// The buffer fills with the `emitted` bytes; what is spilled is combined and compressed, `output` in all. After MapTask of
// Hadoop.
SortedRuns mapSpills(const MapReduceSettings& settings, double emitted, double output);
// After MergeManagerImpl of Hadoop, whose memory holds the `fetched` bytes unpacked.
SortedRuns reduceSpills(const MapReduceSettings& settings, double fetched);

}  // namespace loom
