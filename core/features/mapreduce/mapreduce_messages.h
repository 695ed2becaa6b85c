// What a run under MapReduce records, and the words for it.
#pragma once

#include <cstdint>

#include "core/systems/system_messages.h"

namespace loom {

// Append only: the numbers are stored.
enum class MapReduceRule : std::uint16_t {
    jobSubmitted,
    dataLocal,
    rackLocal,
    offRack,
    wished,
    nextInLine,
    slowStart,
    reducesReleased,
    waitsForSlot,
    waitsForHeartbeat,
    waitsForWorkers,
    waitsForRampUp,
    waitsForLocality,
    waitsForOtherNode,
    waitsForFileSystem,
    preempted,
    mapSpills,
    reduceSpills,
    combined,
    backupRemaining,
    backupGap,
    backupEstimate,
    backupWon,
    overtaken,
    attemptFailed,
    unreadable,
    unwritable,
    attemptsUsedUp,
    skipsRecord,
    blacklisted,
    killedWithNode,
    lostWithNode,
    lostWithDisk,
    lostByFetches,
    lostUnneeded,
    neededAgain,
    fetchFailed,
    fetchGivenUp,
    masterRestarts,
    killedWithMaster,
    masterLost,
    needless,
    bundled,
};

enum class MapReduceGauge : std::uint16_t { mapsDone, reducesDone, runningMaps, runningReduces, spilled };

SystemTexts mapReduceTexts();

}  // namespace loom
