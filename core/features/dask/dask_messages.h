// What a run under `dask` records. The enumerations are append only: their numbers are stored.
#pragma once

#include <cstddef>
#include <cstdint>

#include "core/features/schedulers/frameworks/dask_stealing.h"
#include "core/systems/system_messages.h"

namespace loom {

enum class DaskRule : std::uint8_t {
    stolen,  // at level 0; one rule follows for each further level
    onlyHolder = kDaskStealLevels,
    bestHolder,
    noHolder,
    askedFor,
    newRun,
    sameRun,
    noInputs,
    slot,
    queued,
    noWorker,
    stealAsked,
    stealRefused,
    thiefGone,
    waitsForInputs,
    waitsForThread,
    waitsForResume,
    waitsForSpill,
    fetches,
    handsOver,
    throttled,
    peerBusy,
    fetchBroke,
    released,
    replicaDropped,
    spillsResults,
    spillsProcess,
    spillFull,
    readsBack,
    paused,
    resumed,
    terminated,
    joined,
    workerLost,
    workerLeft,
    retiring,
    stays,
    takenBack,
    suspect,
    killedWorker,
    recomputed,
    inputLost,
    retried,
    erred,
};

[[nodiscard]] constexpr DaskRule daskStolenAt(int level) { return static_cast<DaskRule>(level); }

enum class DaskGauge : std::uint8_t {
    process,
    managed,
    spilled,
    stored,
    queued,
    processing,
    occupancy,
    bandwidth,
    fetched,
    fetchTime,
    pausedTime
};
inline constexpr std::size_t kDaskGauges = static_cast<std::size_t>(DaskGauge::pausedTime) + 1;

SystemTexts daskTexts();

}  // namespace loom
