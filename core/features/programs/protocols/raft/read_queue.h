// Reads that bypass the log: served locally, under a lease, or after a round of heartbeats (dissertation, section 6.4).
#pragma once

#include <vector>

#include "core/features/programs/protocols/raft/followers.h"

namespace loom::raft {

class ReadQueue {
public:
    struct Read {
        ProcessId from;
        std::uint64_t command = 0, session = 0, serial = 0;
        std::uint64_t index = 0;  // the entry that must be applied first
        std::uint64_t stamp = 0;  // the heartbeat that a quorum must have seen
    };

    ReadQueue(Replica& replica, Followers& followers) : replica_(replica), followers_(followers) {}

    void read(const Read& asked);
    // Call once the leader has committed an entry of its own term.
    void beginWaitingReads();
    void answerReads();
    void clear() { reads_.clear(); }

private:
    void answerRead(const Read& asked);

    Replica& replica_;
    Followers& followers_;
    std::vector<Read> reads_;  // oldest first
};

}  // namespace loom::raft
