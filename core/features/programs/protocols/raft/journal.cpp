// A write is: term << 32 | vote, commit, then either
//   0 and nothing, or the index of the first entry that follows, and entries of two words; or
//   kEverything, the count of words of a snapshot, these words, index, head and tail of the entry before the log's first,
//   entries.
#include "core/features/programs/protocols/raft/journal.h"

#include <algorithm>
#include <limits>

namespace loom::raft {

namespace {

constexpr std::uint64_t kEverything = std::numeric_limits<std::uint64_t>::max();
constexpr std::size_t kSnapshotHead = 7;  // index, head of the last entry, five words of membership

void writeEntries(const Log& log, std::uint64_t from, std::vector<std::uint64_t>& words) {
    for (std::uint64_t i = from; i <= log.last(); ++i) {
        words.push_back(log[i].head());
        words.push_back(log[i].tail());
    }
}

void readEntries(Words words, Log& log) {
    for (std::size_t i = 0; i + 1 < words.size(); i += 2) log.append(Entry::from(words[i], words[i + 1]));
}

void readWrite(Words words, Durable& state) {
    state.term = static_cast<std::uint32_t>(words[0] >> 32);
    state.vote = static_cast<std::uint32_t>(words[0]);
    state.commit = words[1];
    if (words[2] == kEverything) {
        const std::size_t length = words[3];
        state.readSnapshot(words.subspan(4, length));
        const Words rest = words.subspan(4 + length);
        state.log.restart(rest[0], Entry::from(rest[1], rest[2]));
        readEntries(rest.subspan(3), state.log);
    } else if (words[2] != 0) {
        state.log.cutAfter(words[2] - 1);
        readEntries(words.subspan(3), state.log);
    }
}

}  // namespace

void Durable::writeSnapshot(std::vector<std::uint64_t>& words) const {
    words.insert(words.end(), {applied, log[applied].head(), members.voters, members.outgoing, members.learners,
                               members.learnersNext, members.leavesAlone ? std::uint64_t{1} : 0});
    registers.write(words);
}

bool Durable::readSnapshot(Words words) {
    if (words.size() < kSnapshotHead || !registers.read(words.subspan(kSnapshotHead))) return false;
    applied = words[0];
    log.restart(words[0], Entry::from(words[1], 0));
    members = {words[2], words[3], words[4], words[5], words[6] != 0};
    return true;
}

bool Journal::read(const StableStorage& disk, Durable& state) {
    for (std::size_t i = 0; i < disk.size(); ++i) readWrite(disk[i], state);
    return disk.size() > 0;
}

void Journal::write(const Durable& state, std::vector<std::uint64_t>& words) {
    words.assign({std::uint64_t{state.term} << 32 | state.vote, state.commit, kEverything, 0});
    state.writeSnapshot(words);
    words[3] = words.size() - 4;
    const std::uint64_t before = state.log.first() - 1;
    words.insert(words.end(), {before, state.log[before].head(), state.log[before].tail()});
    writeEntries(state.log, before + 1, words);
}

void Journal::begin(const Durable& state, Time cost, ProcessContext& context) {
    if (writing_ != 0 || !changed()) return;
    if (everything_) {
        write(state, words_);
    } else {
        words_.assign({std::uint64_t{state.term} << 32 | state.vote, state.commit, changedFrom_});
        if (changedFrom_ != 0) writeEntries(state.log, changedFrom_, words_);
    }
    writing_ = context.save(words_, cost, everything_);
    voteChanged_ = everything_ = false;
    changedFrom_ = 0;
    ++started_;
    lastIndex_ = state.log.last();
    lastTerm_ = state.term;
}

bool Journal::end(WaitId wait) {
    if (wait != writing_) return false;
    writing_ = 0;
    ended_ = started_;
    return true;
}

}  // namespace loom::raft
