// What the stream processor records. The enumerations are append only: their numbers are stored.
#pragma once

#include "core/systems/system_messages.h"

namespace loom {

enum class StreamingRule : std::uint8_t {
    placed,
    unplaced,
    unused,
    measured,  // an operator's means since the last sample; left out while they stay the same
    checkpointed,
    failed,
    rescaled,
    rewound,
    resumed,
    caughtUp,
    scaled,
    slotPlaced,
    slotUnused,
    expired,
    failedByCheckpoints,
};

// A sample sets those that have changed, and ends with `lag`, which it always sets.
enum class StreamingGauge : std::uint8_t {
    lag,
    inputRate,
    throughput,
    latency,  // 0 while no new event reaches a sink
    subtasks,
    // The following describe the whole run so far.
    arrived,
    read,
    maxLag,
    finalLag,
    meanLag,
    meanInSystem,
    meanLatency,
    p50Latency,
    p95Latency,
    p99Latency,
    maxLatency,
};
inline constexpr std::size_t kStreamingGauges = static_cast<std::size_t>(StreamingGauge::maxLatency) + 1;

SystemTexts streamingTexts();

}  // namespace loom
