// The leader's side of log replication: what each follower has, and what it is sent next.
#pragma once

#include <vector>

#include "core/features/programs/protocols/raft/progress.h"
#include "core/features/programs/protocols/raft/replica.h"

namespace loom::raft {

class Followers {
public:
    explicit Followers(Replica& replica) : replica_(replica), progress_(replica.count()) {}

    [[nodiscard]] const Progress& progressOf(std::uint32_t member) const { return progress_[member]; }
    void beginTerm();
    // Starts tracking the set of members that a change has added.
    void add(std::uint64_t members);

    void broadcastAppends(bool evenEmpty);
    // Returns whether a message was sent.
    bool sendAppend(std::uint32_t to, bool evenEmpty);
    void broadcastHeartbeats();
    // Both return whether the commit index may have advanced.
    bool heardAppended(std::uint32_t from, Words words);
    bool storedOwnLog() { return progress_[replica_.self()].accepted(replica_.journal().lastIndex()); }
    void heardHeartbeatSeen(std::uint32_t from, Words words);

    // The highest log index that a quorum has stored.
    [[nodiscard]] std::uint64_t quorumIndex() const;
    // The stamp of the latest heartbeat, and of the latest that a quorum has seen if the leader counts with `own`.
    [[nodiscard]] std::uint64_t stamp() const { return stamp_; }
    [[nodiscard]] std::uint64_t quorumStamp(std::uint64_t own) const;
    // Returns whether a quorum has answered since the last call.
    bool checkQuorum();

    // A leader that has been removed keeps leading until a quorum knows. Otherwise the others may need its vote for the next
    // leader, which it refuses when its log is longer.
    void announceRemoval();
    [[nodiscard]] bool knowOfRemoval() const;

private:
    bool sendSnapshot(std::uint32_t to);

    Replica& replica_;
    std::vector<Progress> progress_;
    std::uint64_t stamp_ = 0;
    std::uint64_t removedAt_ = 0;       // the index of the change that removed the leader, or 0
    std::vector<std::uint64_t> words_;  // reused for every message
};

}  // namespace loom::raft
