#include "core/features/programs/protocols/raft/progress.h"

namespace loom::raft {

void Inflight::add(std::uint64_t index) {
    if (count_ == ring_.size()) {  // full ring: unroll it before it grows
        std::rotate(ring_.begin(), ring_.begin() + begin_, ring_.end());
        begin_ = 0;
        ring_.resize(std::max<std::size_t>(8, 2 * ring_.size()));
    }
    ring_[(begin_ + count_) % ring_.size()] = index;
    ++count_;
}

void Inflight::freeUpTo(std::uint64_t index) {
    while (count_ > 0 && ring_[begin_] <= index) {
        begin_ = static_cast<std::uint32_t>((begin_ + 1) % ring_.size());
        --count_;
    }
}

void Progress::restart(std::uint64_t lastIndex, std::uint32_t capacity) {
    capacity_ = capacity;
    mode = Mode::probe;
    waits = active = false;
    match = toldCommit = stamp = toldRemoval = 0;
    next = lastIndex + 1;
    patience = Time::zero();
    inflight.reset(capacity);
}

void Progress::become(Mode to) {
    mode = to;
    waits = false;
    next = match + 1;
    toldCommit = std::min(toldCommit, match);
    inflight.reset(capacity_);
}

void Progress::sentSnapshot(std::uint64_t index, Time now) {
    become(Mode::snapshot);
    next = index + 1;
    toldCommit = index;
    snapshotSent = now;
}

void Progress::sentEntries(std::uint64_t count) {
    if (mode == Mode::replicate && count > 0) {
        next += count;
        inflight.add(next - 1);
    }
    waits = mode == Mode::probe || inflight.full();
}

bool Progress::accepted(std::uint64_t index) {
    if (index <= match) return false;
    match = index;
    next = std::max(next, index + 1);
    waits = false;
    return true;
}

bool Progress::refused(std::uint64_t index, std::uint64_t hint) {
    if (mode == Mode::replicate) {
        if (index <= match) return false;
        next = match + 1;
    } else {
        if (next - 1 != index) return false;
        next = std::max(std::min(index, hint + 1), match + 1);
        waits = false;
    }
    toldCommit = std::min(toldCommit, next - 1);
    return true;
}

}  // namespace loom::raft
