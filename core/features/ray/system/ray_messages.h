// What the system `ray` records: its rules and gauges.
#pragma once

#include <cstdint>

#include "core/systems/system_messages.h"

namespace loom {

// In the order of kRayRuleTexts. Append only: the numbers are stored.
enum class RayRule : std::uint8_t {
    // The owner
    awaitsArgument,
    awaitsParent,
    queuedAtOwner,
    leaseNew,
    leaseReused,
    leaseExpired,
    leaseSpent,
    leaseIdle,
    requestsCancelled,
    // Raylets
    keptPacked,
    keptBest,
    keptNearData,
    keptAtTarget,
    keptByStrategy,
    spilledBack,
    spilledFull,
    spilledBlind,
    spilledSpread,
    spilledAffinity,
    spilledRandom,
    rejected,
    awaitsResources,
    awaitsCap,
    awaitsAnswer,
    infeasible,
    awaitsWorker,
    workerStarted,
    // Workers and actors
    awaitsCore,
    blocked,
    blockedActor,
    raising,
    caught,
    actorStarted,
    actorCalled,
    awaitsOrder,
    awaitsActor,
    awaitsTurn,
    actorRestarted,
    actorDead,
    actorOrphaned,
    actorKilled,
    actorUnplaced,
    actorRetired,
    // Objects
    put,
    freed,
    awaitsPins,
    pulled,
    awaitsSender,
    pulledAgain,
    restored,
    evicted,
    spilledOverThreshold,
    spilledForRoom,
    awaitsStore,
    fallback,
    // Placement groups
    groupPending,
    bundlePlaced,
    groupPlaced,
    bundleLost,
    groupRemoved,
    awaitsBundle,
    placed,
    // Failures
    nodeDead,
    drained,
    memoryKill,
    retried,
    retriedAfterKill,
    retriedAfterDrain,
    retriesUsedUp,
    killedAlone,
    raised,
    argumentFailed,
    actorGone,
    groupGone,
    diedWithOwner,
    lostWithOwner,
    copyPromoted,
    reconstructed,
    lineageEvicted,
    lostPut,
    lostRetries,
    lostLineage,
};

enum class RayGauge : std::uint8_t { pending, finished, roundTrip, cpus, workers, store, spilled, memory, held };
inline constexpr unsigned kRayGauges = static_cast<unsigned>(RayGauge::held) + 1;

SystemTexts rayTexts();

}  // namespace loom
