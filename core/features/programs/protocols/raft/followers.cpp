#include "core/features/programs/protocols/raft/followers.h"

#include <algorithm>

namespace loom::raft {

void Followers::beginTerm() {
    for (Progress& each : progress_) each.restart(replica_.log().last(), replica_.settings().inflight);
    progress_[replica_.self()].match = replica_.log().last();
    removedAt_ = 0;
}

void Followers::add(std::uint64_t members) {
    forEachMember(members, [&](std::uint32_t member) {
        progress_[member].restart(std::max<std::uint64_t>(replica_.log().last(), 1) - 1, replica_.settings().inflight);
        progress_[member].active = true;  // a new member has had no time to answer
    });
}

void Followers::broadcastAppends(bool evenEmpty) {
    forEachMember(replica_.members().all() & ~only(replica_.self()),
                  [&](std::uint32_t member) { sendAppend(member, evenEmpty); });
}

bool Followers::sendAppend(std::uint32_t to, bool evenEmpty) {
    Progress& progress = progress_[to];
    if (progress.paused()) return false;
    const std::uint64_t before = progress.next - 1;
    if (!replica_.log().holds(before)) return sendSnapshot(to);
    // When too many appends are in flight, an empty one can still detect that they were lost.
    std::uint64_t count = 0;
    if (progress.mode != Progress::Mode::replicate || !progress.inflight.full())
        count = std::min(replica_.log().last() - before, replica_.settings().maxEntries);
    if (count == 0 && !evenEmpty) return false;
    words_.assign({replica_.term(), before, replica_.log()[before].term, replica_.state().commit});
    for (std::uint64_t i = before + 1; i <= before + count; ++i) {
        words_.push_back(replica_.log()[i].head());
        words_.push_back(replica_.log()[i].tail());
    }
    replica_.context().send(replica_.processOf(to), raft::append, words_,
                            kMessageBytes + static_cast<double>(count) * replica_.settings().commandBytes);
    progress.sentEntries(count);
    progress.toldCommit = replica_.state().commit;
    return true;
}

bool Followers::sendSnapshot(std::uint32_t to) {
    Progress& progress = progress_[to];
    if (!progress.active) return false;
    words_.assign({replica_.term()});
    replica_.state().writeSnapshot(words_);
    replica_.context().send(replica_.processOf(to), snapshot, words_, kMessageBytes + replica_.settings().snapshotBytes);
    progress.patience =
        progress.patience == Time::zero() ? replica_.settings().electionTimeoutMax : progress.patience + progress.patience;
    progress.sentSnapshot(replica_.state().applied, replica_.context().now());
    return true;
}

void Followers::broadcastHeartbeats() {
    stamp_ = std::max(stamp_ + 1, static_cast<std::uint64_t>(replica_.context().now().nanoseconds()));
    // A follower must not commit entries that may differ from the leader's.
    forEachMember(replica_.members().all() & ~only(replica_.self()), [&](std::uint32_t member) {
        const std::uint64_t commit = std::min(progress_[member].match, replica_.state().commit);
        replica_.send(member, heartbeat, {replica_.term(), commit, stamp_});
        progress_[member].toldCommit = commit;
        if (removedAt_ != 0 && commit >= removedAt_ && progress_[member].toldRemoval == 0) progress_[member].toldRemoval = stamp_;
    });
}

bool Followers::heardAppended(std::uint32_t from, Words words) {
    Progress& progress = progress_[from];
    progress.active = true;
    if (words[1] > replica_.log().last()) return false;
    if (words.size() >= 5) {
        // Skips all entries with a later term than the follower's hint, so that each term costs at most one attempt.
        std::uint64_t hint = std::min(words[3], replica_.log().last());
        if (words[4] > 0)
            while (replica_.log().holds(hint) && hint > 0 && replica_.log()[hint].term > words[4]) --hint;
        if (!progress.refused(words[1], hint)) return false;
        if (progress.mode == Progress::Mode::replicate) progress.become(Progress::Mode::probe);
        sendAppend(from, true);
        return false;
    }
    if (!progress.accepted(words[1]) && !(progress.match == words[1] && progress.mode == Progress::Mode::probe)) return false;
    if (progress.mode == Progress::Mode::replicate) {
        progress.inflight.freeUpTo(words[1]);
    } else if (progress.mode == Progress::Mode::probe || replica_.log().holds(progress.match)) {
        progress.become(Progress::Mode::replicate);
        progress.patience = Time::zero();
    }
    return true;
}

void Followers::heardHeartbeatSeen(std::uint32_t from, Words words) {
    Progress& progress = progress_[from];
    progress.active = true;
    progress.waits = false;
    progress.stamp = std::max(progress.stamp, std::min(words[1], stamp_));
    if (progress.mode == Progress::Mode::snapshot && replica_.context().now() >= progress.snapshotSent + progress.patience)
        progress.become(Progress::Mode::probe);
    if (progress.match < replica_.log().last() || progress.mode == Progress::Mode::probe) sendAppend(from, true);
}

std::uint64_t Followers::quorumIndex() const {
    return replica_.members().reached([&](std::uint32_t member) { return progress_[member].match; });
}

std::uint64_t Followers::quorumStamp(std::uint64_t own) const {
    return replica_.members().reached(
        [&](std::uint32_t member) { return member == replica_.self() ? own : progress_[member].stamp; });
}

bool Followers::checkQuorum() {
    std::uint64_t active = only(replica_.self());
    for (std::uint32_t i = 0; i < replica_.count(); ++i) {
        if (progress_[i].active) active |= only(i);
        progress_[i].active = false;
    }
    return replica_.members().ballot(active, 0) == Ballot::won;
}

void Followers::announceRemoval() {
    if (removedAt_ != 0) return;
    removedAt_ = replica_.state().applied;
    broadcastHeartbeats();
}

bool Followers::knowOfRemoval() const {
    if (removedAt_ == 0) return false;
    std::uint64_t knowing = 0;
    forEachMember(replica_.members().all(), [&](std::uint32_t member) {
        if (progress_[member].toldRemoval != 0 && progress_[member].stamp >= progress_[member].toldRemoval)
            knowing |= only(member);
    });
    return replica_.members().ballot(knowing, 0) == Ballot::won;
}

}  // namespace loom::raft
