// What Pregel's master records. The enumerations are append only: their numbers are stored.
#pragma once

#include <cstdint>

#include "core/systems/system_messages.h"

namespace loom {

// pregel_messages.cpp lists the amounts of each rule.
enum class PregelRule : std::uint16_t {
    placed,
    unplaced,
    loaded,
    heaviest,
    slowest,
    even,
    waited,
    lastMessages,
    goesOn,
    silent,
    iterationsDone,
    converged,
    savesByCount,
    savesByInterval,
    saved,
    workerFailed,
    nodeLost,
    nodeClosed,
    checkpointLost,
    logsLost,
    partitionsGiven,
    basicRecovery,
    confinedRecovery,
    restarted,
    caughtUp,
    partitionsReturned,
    sendsAgain,
    confinedRestart,
    noInterval,
    awaitsNode,
    begins,
};

// From `barrierWait` on they are sums of seconds since the run began.
enum class PregelGauge : std::uint16_t {
    active,
    messages,
    workers,
    barrierWait,
    superstepTime,
    loadTime,
    checkpointTime,
    recoveryTime
};

SystemTexts pregelTexts();

}  // namespace loom
