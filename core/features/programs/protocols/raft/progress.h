// What a leader knows of one follower's log, and how fast it may send. The rules are etcd's (tracker/progress.go).
#pragma once

#include <algorithm>
#include <cstdint>
#include <vector>

#include "core/base/time.h"

namespace loom::raft {

// Last entries of appends under way, oldest first; at most `capacity` appends.
class Inflight {
public:
    void reset(std::uint32_t capacity) {
        capacity_ = capacity;
        begin_ = count_ = 0;
    }
    [[nodiscard]] bool full() const { return count_ == capacity_; }
    [[nodiscard]] std::uint32_t count() const { return count_; }
    void add(std::uint64_t index);
    void freeUpTo(std::uint64_t index);

private:
    std::vector<std::uint64_t> ring_;  // grows to the capacity as it is needed
    std::uint32_t capacity_ = 0, begin_ = 0, count_ = 0;
};

struct Progress {
    enum class Mode : std::uint8_t {
        probe,      // the point where the logs diverge is unknown: one append at a time
        replicate,  // appends follow each other without waiting
        snapshot,   // a snapshot is in flight
    };

    Mode mode = Mode::probe;
    bool waits = false;       // the next append waits for a heartbeat reply
    bool active = false;      // heard since the last check for a quorum
    std::uint64_t match = 0;  // the logs are equal up to here
    std::uint64_t next = 1;   // next entry to send; match < next
    std::uint64_t toldCommit = 0;
    std::uint64_t stamp = 0;        // the last heartbeat that the follower has seen
    std::uint64_t toldRemoval = 0;  // the first heartbeat that told the follower of the leader's removal
    Time patience;                  // timeout of a snapshot, doubled after each loss
    Time snapshotSent;
    Inflight inflight;

    void restart(std::uint64_t lastIndex, std::uint32_t capacity);
    void become(Mode to);
    void sentSnapshot(std::uint64_t index, Time now);
    [[nodiscard]] bool paused() const { return mode == Mode::snapshot || waits; }
    void sentEntries(std::uint64_t count);
    // Whether sending `commit` would advance the follower's commit index.
    [[nodiscard]] bool missesCommit(std::uint64_t commit) const { return commit > toldCommit && toldCommit < next - 1; }
    // Both return false for an outdated reply.
    bool accepted(std::uint64_t index);
    bool refused(std::uint64_t index, std::uint64_t hint);

private:
    std::uint32_t capacity_ = 0;
};

}  // namespace loom::raft
