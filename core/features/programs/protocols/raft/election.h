// A Raft server's election timer, the votes that it collects and the vote that it gives.
#pragma once

#include "core/features/programs/protocols/raft/replica.h"

namespace loom::raft {

class ElectionState {
public:
    explicit ElectionState(Replica& replica) : replica_(replica) {}

    // The election timeout counts from now.
    void resetTimer() { heard_ = replica_.context().now(); }
    void drawTimeout();
    void armTimer();
    // Until the server stands for election, unless it hears of a leader before.
    [[nodiscard]] Countdown countdown() const;
    [[nodiscard]] bool isTimer(WaitId wait) const { return wait == electionWait_; }
    // Call when the timer elapses. Returns whether the server should stand for election.
    bool timedOut();
    // Refuses votes for one timeout, because the server may have granted the leader's lease before it crashed.
    void honourLease() { promised_ = replica_.context().now() + replica_.settings().electionTimeout; }
    // True if a leader was heard so recently that no election should disturb it (dissertation, section 4.2.3).
    [[nodiscard]] bool trustsLeader() const;

    void beginPreVote();
    void campaign();
    // Both return whether ballot() should be counted now.
    bool askIfVoteIsStored();
    bool heardVote(std::uint32_t from, bool granted);
    [[nodiscard]] Ballot ballot() const { return replica_.members().ballot(granted_, refused_); }

    void heardVoteRequest(std::uint32_t from, std::uint16_t kind, Words words);

private:
    [[nodiscard]] bool looksPeriodically() const;
    void askForVotes(MessageKind kind, std::uint32_t term);

    Replica& replica_;
    Time heard_;    // when the leader was last heard, or a vote was given
    Time timeout_;  // drawn again in every term
    Time electionDue_;
    WaitId electionWait_ = 0;
    Time promised_;                            // no vote is given before this time
    std::uint64_t granted_ = 0, refused_ = 0;  // disjoint sets of members
    std::uint64_t ownVote_ = 0;                // the disk write that stores the candidate's own vote; 0 once it is counted
};

}  // namespace loom::raft
