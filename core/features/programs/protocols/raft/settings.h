// The parameters of `raft`, with defaults from real systems.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/spec.h"
#include "core/base/time.h"

namespace loom::raft {

enum class Reads : std::uint8_t {
    index,  // the leader asks a majority whether it still leads
    lease,  // the leader relies on nobody voting soon after its last heartbeat
    local,  // any server answers from its own state, which may be stale
};

struct Settings {
    Time electionTimeout, electionTimeoutMax;
    Time heartbeat;
    Time quorumTimeout;  // a leader that has not heard a majority for so long steps down
    Time sync;           // duration of a disk write
    Time work;           // processor time per message
    bool preVote = false;
    bool checkQuorum = false;
    bool concedes = false;            // a candidate that a majority refuses becomes a follower at once
    bool periodicTimer = false;       // a follower checks for a missing leader on a periodic timer that messages do not reset
    bool tellCommit = false;          // followers learn of a commit at once, not with the next append or heartbeat
    bool leaveAtOnce = false;         // a removed leader steps down without waiting until the others know
    std::uint64_t snapshotEvery = 0;  // entries between snapshots; 0 disables them
    std::uint64_t trailing = 0;       // entries kept after a snapshot for followers that lag slightly
    std::uint64_t maxEntries = 0;     // limit per append message
    std::uint32_t inflight = 0;       // limit on the appends in flight to one follower
    double commandBytes = 0;          // size of an entry on the wire
    double snapshotBytes = 0;
    std::uint32_t voters = 0;  // initial number of voters; 0 means all members
    Reads reads = Reads::index;
};

std::vector<ParamDef> settingParams();
Settings settingsFrom(const Params& params);

}  // namespace loom::raft
