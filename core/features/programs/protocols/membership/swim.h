// SWIM's messages and timing parameters.
#pragma once

#include <optional>

#include "core/features/programs/protocols/membership/membership.h"

namespace loom::membership {

// The payload is a sequence number that the answer repeats, for `request` the member to ping, and then news of two words each.
// `table` and `tableBack` have no number, and list all entries that differ from the initial state.
enum Kind : std::uint16_t { ping, request, pingFor, ack, nack, gossip, table, tableBack };
inline constexpr std::size_t kHead = 2;  // words before the news

// What is known of a member, and who says so.
struct News {
    Verdict verdict = Verdict::alive;
    std::uint32_t member = 0;
    std::uint32_t incarnation = 0;
    std::uint32_t from = 0;  // the member that raised the suspicion

    void appendTo(std::vector<std::uint64_t>& words) const;
    // Returns nothing unless the words are news about one of `members`.
    static std::optional<News> read(std::uint64_t first, std::uint64_t second, std::uint32_t members);
};

inline void News::appendTo(std::vector<std::uint64_t>& words) const {
    words.push_back(static_cast<std::uint64_t>(verdict) << 32 | member);
    words.push_back(static_cast<std::uint64_t>(from) << 32 | incarnation);
}

inline std::optional<News> News::read(std::uint64_t first, std::uint64_t second, std::uint32_t members) {
    const std::uint64_t verdict = first >> 32;
    const auto member = static_cast<std::uint32_t>(first);
    const auto from = static_cast<std::uint32_t>(second >> 32);
    if (verdict > static_cast<std::uint64_t>(Verdict::dead) || member >= members || from >= members) return std::nullopt;
    return News{static_cast<Verdict>(verdict), member, static_cast<std::uint32_t>(second), from};
}

struct SwimSettings {
    Time probe;                // time from one probe to the next
    Time timeout;              // time until others are asked to ping
    std::uint32_t helpers;     // members asked for an indirect ping
    std::int32_t suspicion;    // multiplier of the time a suspicion lasts
    std::int32_t retransmit;   // multiplier of how often news is told
    Time gossip;               // time between gossip rounds
    std::uint32_t fanout;      // members told in such a round
    Time gossipToDead;         // how long after its death a member is still told
    Time sync;                 // time between exchanges of whole tables
    Time reconnect;            // time between attempts to reach a dead member; zero disables them
    std::int32_t health;       // maximum factor on the timeouts of an unhealthy member
    double packet, newsBytes;  // B

    explicit SwimSettings(const Params& params);
    static std::vector<ParamDef> params();
};

std::unique_ptr<Process> makeSwimMember(const Population&, const ProgramInstance&, std::size_t member);

}  // namespace loom::membership
