// What is wrong with a program whose ranks do not fit together, in sentences.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>
#include <vector>

#include "sim/features/ranks/mpi/mpi_collectives.h"

namespace loom {

// Two ranks have made different calls as the same collective of their group.
Message mismatchSentence(std::uint32_t first, const RankOperation& ofFirst, std::uint32_t second, const RankOperation& ofSecond);
// `when` says by when the rank should have entered.
Message missedSentence(const MissedCollective& missed, const Message& when);
// Call this when all ranks have ended. Returns nothing if all that they began is complete.
std::optional<Message> leftoverSentence(const MpiState& state, const MpiCollectives& collectives);

struct MpiDeadlock {
    Message sentence;
    std::vector<std::pair<std::uint32_t, std::uint32_t>> waits;  // a rank, and the one that it waits for
};
// Follows the first rank that waits, into a circle or to one that will do nothing more. Nothing is under way.
MpiDeadlock findMpiDeadlock(const MpiState& state, const MpiCollectives& collectives);

}  // namespace loom
