// A server's persistent state. One write runs at a time, and changes made meanwhile go into the next.
#pragma once

#include <cstdint>
#include <vector>

#include "core/features/programs/protocols/raft/log.h"
#include "core/features/programs/protocols/raft/membership.h"
#include "core/features/programs/protocols/raft/registers.h"
#include "core/model/process/process.h"

namespace loom::raft {

// What survives a crash, and the state machine that follows from it.
struct Durable {
    std::uint32_t term = 0;
    std::uint32_t vote = 0;  // the member voted for plus 1, or 0
    std::uint64_t commit = 0;
    Log log;
    // The members and registers below reflect the first `applied` entries.
    std::uint64_t applied = 0;
    Membership members;
    Registers registers;

    // Appends a snapshot of the applied state, in the layout of words.h.
    void writeSnapshot(std::vector<std::uint64_t>& words) const;
    // Replaces the state by the snapshot and empties the log. Returns false, and changes nothing, if the snapshot is invalid.
    bool readSnapshot(Words words);
};

class Journal {
public:
    // Reads the disk into `state`. Returns false if the disk is empty.
    static bool read(const StableStorage& disk, Durable& state);

    void changedTermOrVote() { voteChanged_ = true; }
    void changedLogFrom(std::uint64_t index) { changedFrom_ = changedFrom_ == 0 || index < changedFrom_ ? index : changedFrom_; }
    // The log was cut at its beginning or replaced: the next write replaces all that was stored.
    void changedAll() { everything_ = true; }

    // The number of the write that makes the current state durable. Writes count from 1.
    [[nodiscard]] std::uint64_t covering() const { return started_ + (changed() ? 1 : 0); }
    [[nodiscard]] std::uint64_t ended() const { return ended_; }
    // The last log index and the server's term in the latest completed write.
    [[nodiscard]] std::uint64_t lastIndex() const { return lastIndex_; }
    [[nodiscard]] std::uint32_t lastTerm() const { return lastTerm_; }

    // Begins a write when there is something to write and the disk is free.
    void begin(const Durable& state, Time cost, ProcessContext& context);
    // Returns whether `wait` was the end of a write.
    bool end(WaitId wait);

    static void write(const Durable& state, std::vector<std::uint64_t>& words);

private:
    [[nodiscard]] bool changed() const { return voteChanged_ || everything_ || changedFrom_ != 0; }

    bool voteChanged_ = false, everything_ = false;
    std::uint64_t changedFrom_ = 0;
    std::uint64_t started_ = 0, ended_ = 0;
    std::uint64_t lastIndex_ = 0;
    std::uint32_t lastTerm_ = 0;
    WaitId writing_ = 0;
    std::vector<std::uint64_t> words_;
};

}  // namespace loom::raft
