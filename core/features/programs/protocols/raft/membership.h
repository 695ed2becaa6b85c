// The cluster's configuration and its quorums. Sets of members are bit masks; see words.h.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <limits>

#include "core/features/programs/protocols/raft/words.h"

namespace loom::raft {

constexpr std::uint64_t only(std::uint32_t member) { return std::uint64_t{1} << member; }
constexpr bool has(std::uint64_t members, std::uint32_t member) { return (members >> member & 1) != 0; }

// Calls `visit` for each member, from 0 on.
template <class Visit>
void forEachMember(std::uint64_t members, Visit visit) {
    for (; members != 0; members &= members - 1) visit(static_cast<std::uint32_t>(std::countr_zero(members)));
}

// The largest value that a majority of `voters` has reached. An empty set has reached everything, so that it never stops a
// joint decision (etcd, quorum/majority.go).
template <class ValueOf>
std::uint64_t reachedByMajority(std::uint64_t voters, ValueOf valueOf) {
    if (voters == 0) return std::numeric_limits<std::uint64_t>::max();
    std::array<std::uint64_t, kMaxMembers> values;
    std::size_t count = 0;
    forEachMember(voters, [&](std::uint32_t member) { values[count++] = valueOf(member); });
    const auto middle = values.begin() + static_cast<std::ptrdiff_t>(count / 2);
    std::nth_element(values.begin(), middle, values.begin() + static_cast<std::ptrdiff_t>(count), std::greater<>());
    return *middle;
}

enum class Ballot : std::uint8_t { open, won, lost };
Ballot countVotes(std::uint64_t voters, std::uint64_t granted, std::uint64_t refused);

struct Membership {
    std::uint64_t voters = 0;
    std::uint64_t outgoing = 0;  // the old voters during joint consensus, when both majorities are needed
    std::uint64_t learners = 0;
    std::uint64_t learnersNext = 0;  // outgoing voters that become learners when joint consensus ends
    bool leavesAlone = false;        // the leader ends joint consensus as soon as it has begun

    [[nodiscard]] bool joint() const { return outgoing != 0; }
    [[nodiscard]] std::uint64_t deciding() const { return voters | outgoing; }
    [[nodiscard]] std::uint64_t all() const { return deciding() | learners; }
    [[nodiscard]] Ballot ballot(std::uint64_t granted, std::uint64_t refused) const;
    template <class ValueOf>
    [[nodiscard]] std::uint64_t reached(ValueOf valueOf) const {
        return std::min(reachedByMajority(voters, valueOf), reachedByMajority(outgoing, valueOf));
    }
    // The configuration after a committed change; unchanged if the change is invalid.
    [[nodiscard]] Membership after(std::uint32_t command) const;
    friend bool operator==(const Membership&, const Membership&) = default;
};

constexpr bool changesMembers(std::uint32_t command) {
    return kindOf(command) == CommandKind::change || kindOf(command) == CommandKind::jointChange;
}
// True for a jointChange without changes.
bool leavesJoint(std::uint32_t command);

}  // namespace loom::raft
