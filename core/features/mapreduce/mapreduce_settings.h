// The parameters of MapReduce, and what each version sets.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/model/platform/platform.h"

namespace loom {

enum class MapReduceVersion : std::uint8_t { hadoop3, hadoop2, hadoop1, google, ideal };

// Maps and reduces have slots, queues and statistics of their own; arrays of two are indexed by it.
enum MapReduceSide : std::uint8_t { kMapSide, kReduceSide };

// The rule by which a running task gets a speculative attempt.
enum class MapReduceSpeculation : std::uint8_t {
    none,
    remaining,  // all that still run when few remain: Dean, Ghemawat 2004, section 3.6
    gap,        // those far behind the mean progress: TaskInProgress of Hadoop 1
    estimate,   // the one whose replacement would gain most: DefaultSpeculator of Hadoop 2 and 3
};

// Seconds, bytes and shares of 1. mapReduceParams() says what each means.
struct MapReduceSettings {
    MapReduceVersion version = MapReduceVersion::hadoop3;
    std::uint32_t mapSlots = 0, reduceSlots = 0;
    double jobStartup = 0, workerRamp = 0, taskStartup = 0, heartbeat = 0, localityWait = 0;
    bool outOfBand = false;
    double slowStart = 0, reduceRampUp = 0;
    std::uint32_t parallelCopies = 0;
    double fetchRate = 0, compression = 1;
    double sortBuffer = 0, spillAt = 0, heap = 0, shuffleBuffer = 0, reduceBuffer = 0, sortWork = 0;
    std::uint32_t mergeFactor = 0, replicas = 0;
    double block = 0, fileSystemRate = 0;
    MapReduceSpeculation speculation = MapReduceSpeculation::none;
    bool speculatesMaps = true, speculatesReduces = true;
    double backupShare = 0, expiry = 0;
    std::uint32_t maxAttempts = 0, fetchFailures = 0, nodeFailures = 0, masterAttempts = 0;
    bool skipBadRecords = false;
    NodeId master;  // none(): outside the cluster

    // How many tasks of `cores` each the node runs at once on one side.
    [[nodiscard]] std::uint32_t slots(const Platform& platform, NodeId node, MapReduceSide side, std::uint32_t cores) const;
};

std::vector<ParamDef> mapReduceParams();
Result<MapReduceSettings> mapReduceSettings(const Params& params, const Platform& platform);

}  // namespace loom
