// What a serving fleet records. The enumerations are append only: their numbers are stored.
#pragma once

#include "core/systems/system_messages.h"

namespace loom {

// A record names a replica by its first node. From `arrived` on, its `b` is the number of a request.
enum class ServingRule : std::uint8_t {
    loading,
    retired,
    stepped,  // consecutive steps with the same batch; it precedes the records of the tokens of its last step
    arrived,
    rejected,
    routed,
    admitted,
    decoding,  // from here on, every step of the replica gives the request a token
    preempted,
    prefilled,
    received,
    finished,
    retried,
    abandoned,
};

// Those up to `utilisation` are set for the first node of each replica.
enum class ServingGauge : std::uint8_t { running, waiting, kvCache, utilisation, unrouted, replicas };

enum class LatencyKind : std::uint8_t { ttft, tpot, itl, endToEnd, queue };
inline constexpr std::size_t kLatencyKinds = 5;
inline constexpr std::size_t kLatencyStatistics = 5;  // the mean, the 50th, 95th and 99th percentile, and the maximum

const MeasureDef& latencyMetricText(LatencyKind kind, std::size_t statistic);
SystemTexts servingTexts();

}  // namespace loom
