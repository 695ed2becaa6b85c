#include "core/features/programs/protocols/raft/read_queue.h"

#include <limits>

namespace loom::raft {

namespace {

// The stamp of a read that still waits for this term's first commit.
constexpr std::uint64_t kLater = std::numeric_limits<std::uint64_t>::max();

}  // namespace

void ReadQueue::read(const Read& asked) {
    if (replica_.settings().reads == Reads::local) {
        answerRead(asked);
        return;
    }
    if (replica_.role() != leader) {
        replica_.tellClient(asked.from, asked.command, asked.session, asked.serial, notLeader);
        return;
    }
    Read& next = reads_.emplace_back(asked);
    next.stamp = kLater;
    // A new leader may not know what is committed until it has committed something itself.
    if (replica_.log()[replica_.state().commit].term == replica_.term()) beginWaitingReads();
}

void ReadQueue::beginWaitingReads() {
    if (reads_.empty() || reads_.back().stamp != kLater) return;
    const std::uint64_t seen = followers_.quorumStamp(kLater);
    const bool leased =
        replica_.settings().reads == Reads::lease && seen != 0 &&
        (seen == kLater ||
         Time::fromNanoseconds(static_cast<std::int64_t>(seen)) + replica_.settings().electionTimeout > replica_.context().now());
    if (!leased) followers_.broadcastHeartbeats();
    for (Read& each : reads_) {
        if (each.stamp != kLater) continue;
        each.index = replica_.state().commit;
        each.stamp = leased ? 0 : followers_.stamp();
    }
    answerReads();
}

void ReadQueue::answerReads() {
    if (reads_.empty()) return;
    const std::uint64_t seen = followers_.quorumStamp(followers_.stamp());
    std::size_t answered = 0;
    while (answered < reads_.size() && reads_[answered].stamp <= seen && reads_[answered].index <= replica_.state().applied)
        answerRead(reads_[answered++]);
    reads_.erase(reads_.begin(), reads_.begin() + static_cast<std::ptrdiff_t>(answered));
}

void ReadQueue::answerRead(const Read& asked) {
    if (asked.from == replica_.context().self())
        replica_.context().set(lastRead, replica_.state().registers[registerOf(static_cast<std::uint32_t>(asked.command))]);
    else
        replica_.tellClient(asked.from, asked.command, asked.session, asked.serial, Outcome::done);
}

}  // namespace loom::raft
