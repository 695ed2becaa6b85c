// The parameters of the system `dask`, checked and with the presets of its version filled in.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "core/base/result.h"
#include "core/base/spec.h"
#include "core/base/time.h"

namespace loom {

// Shares are of a worker's limit; one that is switched off is infinite, as is a limit that is not set.
struct DaskMemorySettings {
    double limit = 0;  // B; 0: the node's memory
    double target = 0, spill = 0, pause = 0, terminate = 0, transfer = 0;
    double maxSpilled = 0;  // B
    double unmanaged = 0;   // B of an idle worker
    double leak = 0;        // B that each task leaves behind
    Time monitorInterval;
    Time replicaInterval;  // the active memory manager's period; never() if it is off
};

struct DaskSettings {
    double saturation = 0;  // infinite: no queuing
    bool stealing = true;
    Time stealInterval;
    double shortestStolen = 0;      // s
    std::uint64_t stealRounds = 0;  // 0 means no limit
    bool allowOtherWorkers = false;
    bool persist = true;
    double bandwidth = 0;                     // B/s
    double unknownDuration = 0;               // s
    std::map<std::string, double> durations;  // s by kind; the key "" stands for all other kinds
    DaskMemorySettings memory;
    double messageBytes = 0;
    std::uint32_t maxFetches = 0, maxServed = 0;  // messages at once
    std::uint32_t allowedFailures = 0, retries = 0;
    Time workerTtl, crashNotice, restartTime;
    Time perTask, tell, hear, start, transfer;
};

RegistryEntry daskEntry();
Result<DaskSettings> daskSettings(const Params& params);

}  // namespace loom
