// The history of a store in a run: time series, losses, recoveries and totals.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "core/features/storage/object_traffic.h"
#include "core/features/storage/storage_layout.h"
#include "core/model/record/trace.h"

namespace loom {

// The state from `time` on; see StorageState.
struct StorageSample {
    Time time;
    std::uint32_t underReplicated = 0, missing = 0, lost = 0;
    double repairBytes = 0;  // cumulative
};

// The replicas that one node lost at one time and another node got instead.
struct StorageRecovery {
    NodeId lostOn;
    Time lostAt;
    NodeId madeOn;
    Time first, last;  // when the first and the last repair completed
    std::uint32_t copies = 0;
    double bytes = 0;
};

struct LostFile {
    std::uint32_t file = 0;
    Time at;                   // when the file's first block was lost
    NodeId with;               // the node that held that block's last replica
    std::uint32_t blocks = 0;  // number of lost blocks
    bool madeAgain = false;    // the file's task wrote it again
};

struct StorageHistory {
    ObjectTraffic objects;                    // only for an object store
    std::vector<StorageSample> series;        // one for each instant that changed something, and one for the start
    std::vector<StorageRecovery> recoveries;  // sorted by `first`
    std::vector<LostFile> lostFiles;          // sorted by time

    std::uint32_t blocks = 0;      // at the end of the run
    std::uint32_t lostBlocks = 0;  // includes blocks that were later written again
    double lostBytes = 0;
    std::uint32_t peakUnderReplicated = 0, peakMissing = 0;
    double exposedSeconds = 0;       // time in which some block was under-replicated or missing
    double unavailableSeconds = 0;   // time in which some block was missing or lost
    double usedBytes = 0, skew = 1;  // at the end of the run

    std::uint32_t deadNodes = 0;      // how often a node was declared dead
    std::optional<double> detection;  // mean s from falling silent to being declared dead
    std::uint32_t repairedCopies = 0, surplusCopies = 0;
    double repairBytes = 0, balancedBytes = 0;
    // Time from the first repair after a loss to the last, summed over all periods of under-replication.
    double repairSeconds = 0;
    std::uint32_t corruptCopies = 0, condemnedCopies = 0;
    double nameServerDownSeconds = 0;

    std::uint32_t reads = 0, wrongReads = 0, failedReads = 0, writes = 0;  // counted in files
    std::uint32_t degradedReads = 0;                                       // units read in place of others
    double readBytes = 0, writtenBytes = 0;
    double readSeconds = 0, writeSeconds = 0;               // summed over all files
    double localBytes = 0, rackBytes = 0, remoteBytes = 0;  // bytes of blocks read, by where they came from
    Time lastWrite;
};

// Makes one pass over the records so far.
StorageHistory storageHistoryOf(const StorageLayout& layout, const Trace& trace);

}  // namespace loom
