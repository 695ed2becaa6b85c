// What every system of ranks records. The numbers are stored.
#pragma once

#include <cstdint>

#include "core/base/message.h"

namespace loom {

// The failure of a run: the chain of waits, its end, and advice.
inline constexpr Text kRanksInDeadlock("deadlock: %1%2%3");

// gang/gang_messages.cpp lists the amounts of each rule.
enum class GangRule : std::uint16_t {
    placed,
    replaced,  // a rank takes another node
    runs,
    sampleBegins,  // a step is simulated
    sampleEnds,
    repeats,   // a stretch of steps begins that equal the last simulated one
    repeated,  // that stretch has ended
    saves,
    written,  // the ranks go on
    saved,    // the checkpoint is complete
    nodeStops,
    errorStops,
    cutStops,
    growthStops,  // an interruption to take ranks back in
    survives,
    waits,
    restarts,
    shrinks,
    rejoins,
    done,
};
// A system's own rules and gauges are numbered from these on.
inline constexpr std::uint16_t kGangRules = static_cast<std::uint16_t>(GangRule::done) + 1;

enum class GangGauge : std::uint16_t { progress, ranks, serversAway };
inline constexpr std::uint16_t kGangGauges = static_cast<std::uint16_t>(GangGauge::serversAway) + 1;

}  // namespace loom
