#include "core/features/programs/protocols/raft/membership.h"

namespace loom::raft {

namespace {

std::uint32_t changeCount(std::uint32_t command) {
    std::uint32_t count = 0;
    for (std::uint32_t i = 0; i < kMaxMemberChanges; ++i) count += changeOf(command, i) != Change::none ? 1 : 0;
    return count;
}

void makeChange(Membership& members, Change change, std::uint32_t member) {
    const std::uint64_t self = only(member);
    const bool learnsAlready = has(members.learners, member);
    members.voters &= ~self;
    members.learners &= ~self;
    members.learnersNext &= ~self;
    if (change == Change::addVoter) members.voters |= self;
    // An outgoing voter cannot be a learner at the same time (etcd, confchange.go).
    if (change == Change::addLearner)
        (has(members.outgoing, member) && !learnsAlready ? members.learnersNext : members.learners) |= self;
}

}  // namespace

Ballot countVotes(std::uint64_t voters, std::uint64_t granted, std::uint64_t refused) {
    const int needed = std::popcount(voters) / 2 + 1;
    if (voters == 0 || std::popcount(voters & granted) >= needed) return Ballot::won;
    return std::popcount(voters & ~refused) < needed ? Ballot::lost : Ballot::open;
}

Ballot Membership::ballot(std::uint64_t granted, std::uint64_t refused) const {
    const Ballot now = countVotes(voters, granted, refused), before = countVotes(outgoing, granted, refused);
    if (now == Ballot::lost || before == Ballot::lost) return Ballot::lost;
    return now == Ballot::won && before == Ballot::won ? Ballot::won : Ballot::open;
}

bool leavesJoint(std::uint32_t command) { return kindOf(command) == CommandKind::jointChange && changeCount(command) == 0; }

// etcd's rules (confchange.go, raftpb/confchange.go): joint consensus for more than one change, or when it is asked for.
Membership Membership::after(std::uint32_t command) const {
    Membership next = *this;
    if (leavesJoint(command)) {
        next.learners |= learnersNext;
        next.outgoing = next.learnersNext = 0;
        next.leavesAlone = false;
        return next;
    }
    if (joint()) return *this;
    const Transition transition = transitionOf(command);
    if (kindOf(command) == CommandKind::jointChange && (changeCount(command) > 1 || transition != Transition::automatic)) {
        next.outgoing = voters;
        next.leavesAlone = transition != Transition::manual;
    }
    for (std::uint32_t i = 0; i < kMaxMemberChanges; ++i)
        if (changeOf(command, i) != Change::none) makeChange(next, changeOf(command, i), memberOf(command, i));
    if (next.voters == 0) return *this;
    if (!next.joint() && std::popcount(next.voters ^ voters) > 1) return *this;  // two disjoint majorities would be possible
    return next;
}

}  // namespace loom::raft
