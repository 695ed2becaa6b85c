#include "core/features/programs/protocols/raft/election.h"

namespace loom::raft {

bool ElectionState::looksPeriodically() const {
    return replica_.settings().periodicTimer && replica_.role() == follower && replica_.mayLead();
}

void ElectionState::drawTimeout() {
    const std::int64_t spread = (replica_.settings().electionTimeoutMax - replica_.settings().electionTimeout).nanoseconds();
    timeout_ = replica_.settings().electionTimeout;
    if (spread > 0)
        timeout_ +=
            Time::fromNanoseconds(static_cast<std::int64_t>(replica_.context().rng().below(static_cast<std::uint64_t>(spread))));
}

// A timer that elapses too early is simply armed again, so only an earlier deadline replaces it.
void ElectionState::armTimer() {
    if (replica_.role() == leader || !replica_.mayLead()) return;
    if (looksPeriodically() && electionWait_ != 0) return;
    const Time due = looksPeriodically() ? replica_.context().now() + timeout_ : heard_ + timeout_;
    if (electionWait_ != 0 && due >= electionDue_) return;
    replica_.context().cancel(electionWait_);
    electionWait_ = replica_.context().after(due - replica_.context().now());
    electionDue_ = due;
}

Countdown ElectionState::countdown() const {
    return replica_.role() == leader || !replica_.mayLead() || looksPeriodically() ? Countdown()
                                                                                   : Countdown{heard_, heard_ + timeout_};
}

bool ElectionState::timedOut() {
    electionWait_ = 0;
    const Time silence = looksPeriodically() ? replica_.settings().electionTimeout : timeout_;
    if (replica_.settings().periodicTimer) drawTimeout();
    return replica_.role() != leader && replica_.context().now() >= heard_ + silence;
}

bool ElectionState::trustsLeader() const {
    if (!replica_.settings().checkQuorum) return false;
    return replica_.role() == leader || replica_.context().now() < promised_ ||
           (replica_.knownLeader() != 0 &&
            (looksPeriodically() || replica_.context().now() < heard_ + replica_.settings().electionTimeout));
}

void ElectionState::beginPreVote() {
    replica_.setLeader(0);
    replica_.enter(preCandidate);
    granted_ = only(replica_.self());
    refused_ = 0;
    askForVotes(preVote, replica_.term() + 1);
}

void ElectionState::campaign() {
    replica_.setTerm(replica_.term() + 1);
    replica_.setVote(replica_.self() + 1);
    resetTimer();
    drawTimeout();
    replica_.setLeader(0);
    replica_.enter(candidate);
    granted_ = refused_ = 0;
    ownVote_ = replica_.journal().covering();
}

// If the disk could forget the candidate's own vote, two campaigns could share a term (LogCabin, RaftConsensus.cc,
// startNewElection).
bool ElectionState::askIfVoteIsStored() {
    if (replica_.role() != candidate || ownVote_ == 0 || replica_.journal().ended() < ownVote_) return false;
    ownVote_ = 0;
    granted_ |= only(replica_.self());
    askForVotes(requestVote, replica_.term());
    return true;
}

bool ElectionState::heardVote(std::uint32_t from, bool granted) {
    (granted ? granted_ : refused_) |= only(from) & ~(granted_ | refused_);
    return replica_.role() == preCandidate || ownVote_ == 0;
}

void ElectionState::askForVotes(MessageKind kind, std::uint32_t term) {
    const std::uint64_t last = replica_.log().last();
    forEachMember(replica_.members().deciding() & ~only(replica_.self()), [&](std::uint32_t member) {
        replica_.send(member, kind, {term, last, replica_.log()[last].term});
    });
}

void ElectionState::heardVoteRequest(std::uint32_t from, std::uint16_t kind, Words words) {
    const bool poll = kind == preVote;
    const bool free = replica_.state().vote == from + 1 || (replica_.state().vote == 0 && replica_.knownLeader() == 0) ||
                      (poll && words[0] > replica_.term());
    const std::uint64_t last = replica_.log().last(), lastTerm = replica_.log()[last].term;
    const bool knowsAll = words[2] > lastTerm || (words[2] == lastTerm && words[1] >= last);
    // Learners vote too, because the candidate may know that they have become voters.
    if (!free || !knowsAll) {
        replica_.answer(from, poll ? preVoted : voted, {replica_.term(), 1});
        return;
    }
    if (!poll) {
        resetTimer();
        replica_.setVote(from + 1);
    }
    replica_.answer(from, poll ? preVoted : voted, {words[0], 0});
}

}  // namespace loom::raft
