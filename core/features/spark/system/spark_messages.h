// The reasons for which Spark decides, and its gauges. Append only: their numbers are stored.
#pragma once

#include <cstdint>

#include "core/systems/system_messages.h"

namespace loom {

// A rule about a stage names its first task.
enum class SparkRule : std::uint16_t {
    // Stages
    stageWaits,
    waitedForParents,
    stageSubmitted,
    stageResubmitted,
    stageSkipped,
    stageBehindCache,
    stageDelayed,
    taskDelayed,
    stageFailed,
    stageAborted,
    outputMissing,
    coalesced,
    skewSplit,
    // Offers
    processLocal,
    nodeLocal,
    noPreference,
    rackLocal,
    rackAtOnce,
    anyLocal,
    anyAtOnce,
    declined,
    waitedForSlot,
    waitedForLocality,
    firstByJob,
    firstByMinShare,
    firstByWeight,
    // Speculation
    speculatable,
    overThreshold,
    efficient,
    copyLaunched,
    copyWon,
    rivalKilled,
    // Failures
    taskFailed,
    taskAborted,
    taskLost,
    failedLate,
    excludedForTask,
    excludedForStage,
    unschedulable,
    executorSilent,
    executorGone,
    executorTaken,
    executorExited,
    executorAdded,
    outputsLost,
    outputsKept,
    outputsUnregistered,
    fetchRetried,
    fetchFailed,
    locationMissing,
    lateFetchFailure,
    // Memory
    memoryHit,
    diskHit,
    remoteHit,
    cacheMiss,
    cacheRecomputed,
    cachedInMemory,
    cachedOnDisk,
    notCached,
    evicted,
    evictedToDisk,
    cacheLost,
    uncached,
    spilled,
    broadcastFetched,
};

enum class SparkGauge : std::uint16_t { executors, storageMemory, executionMemory, keptBytes };

SystemTexts sparkTexts();

}  // namespace loom
