#include "core/features/programs/protocols/raft/replica.h"

#include <algorithm>
#include <cassert>

namespace loom::raft {

Replica::Replica(const Settings& settings, ProcessId first, std::uint32_t count, std::uint32_t self)
    : settings_(settings), first_(first), count_(count), self_(self), everyone_(~std::uint64_t{0} >> (kMaxMembers - count)) {}

void Replica::flush() {
    journal_.begin(state_, settings_.sync, *context_);
    for (; answersSent_ < answers_.size() && answers_[answersSent_].write <= journal_.ended(); ++answersSent_) {
        const Answer& next = answers_[answersSent_];
        context_->send(next.to, next.kind, Words(next.words.data(), next.count), kMessageBytes);
    }
    if (answersSent_ == answers_.size()) {
        answers_.clear();
        answersSent_ = 0;
    }
}

bool Replica::restore() {
    const std::uint32_t first = settings_.voters == 0 ? count_ : std::min(settings_.voters, count_);
    state_.members.voters = ~std::uint64_t{0} >> (kMaxMembers - first);  // until the log or a snapshot says otherwise
    const bool found = Journal::read(context_->stored(), state_);
    snapshotAt_ = state_.applied;
    for (; state_.applied < state_.commit; ++state_.applied) {
        const Entry& entry = state_.log[state_.applied + 1];
        if (changesMembers(entry.command)) state_.members = state_.members.after(entry.command);
        state_.registers.apply(entry);
    }
    return found;
}

// A crash loses whatever was not on disk, so the whole state is recorded again.
void Replica::recordAll() {
    context_->set(firstIndex, state_.log.first());
    if (state_.commit == 0) {
        context_->setItem(terms, 1, ProcessContext::kCut);
        context_->setItem(commands, 1, ProcessContext::kCut);
    }
    for (std::uint64_t i = std::max<std::uint64_t>(1, state_.commit); i <= state_.log.last(); ++i) recordItem(i);
    context_->set(raft::commit, state_.commit);
    context_->set(vote, state_.vote);
    context_->set(leaderSeen, leader_);
    recordMembers({~state_.members.voters, ~state_.members.outgoing, ~state_.members.learners, 0, false});
}

void Replica::recordItem(std::uint64_t index) {
    context_->setItem(terms, static_cast<std::uint32_t>(index), state_.log[index].term);
    context_->setItem(commands, static_cast<std::uint32_t>(index), state_.log[index].command);
}

void Replica::recordMembers(const Membership& before) {
    if (state_.members.voters != before.voters) context_->set(voters, state_.members.voters);
    if (state_.members.outgoing != before.outgoing) context_->set(outgoing, state_.members.outgoing);
    if (state_.members.learners != before.learners) context_->set(learners, state_.members.learners);
}

void Replica::enter(State state) {
    if (role_ == state && enteredTerm_ == state_.term) return;
    role_ = state;
    enteredTerm_ = state_.term;
    context_->enter(state, state_.term);
}

void Replica::setTerm(std::uint32_t term) {
    assert(term >= state_.term);
    if (term == state_.term) return;
    state_.term = term;
    journal_.changedTermOrVote();
    setVote(0);
}

void Replica::setVote(std::uint32_t to) {
    if (to == state_.vote) return;
    state_.vote = to;
    journal_.changedTermOrVote();
    context_->set(vote, to);
}

void Replica::setLeader(std::uint32_t to) {
    if (to == leader_) return;
    leader_ = to;
    context_->set(leaderSeen, to);
}

void Replica::append(const Entry& entry) {
    state_.log.append(entry);
    journal_.changedLogFrom(state_.log.last());
    recordItem(state_.log.last());
}

std::uint64_t Replica::acceptEntries(std::uint32_t from, Words words) {
    const std::uint64_t before = words[1], beforeTerm = words[2];
    const Words entries = words.subspan(4);
    if (before < state_.commit) {
        answer(from, appended, {state_.term, state_.commit});
        return 0;
    }
    if (!state_.log.matches(before, beforeTerm)) {
        // Entries later than the leader's term there cannot be in its log either: the hint skips them.
        std::uint64_t hint = std::min(before, state_.log.last());
        while (hint >= state_.log.first() && state_.log[hint].term > beforeTerm) --hint;
        answer(from, appended, {state_.term, before, 1, hint, state_.log[hint].term});
        return 0;
    }
    const std::uint64_t last = before + entries.size() / kEntryWords;
    for (std::uint64_t i = before + 1; i <= last; ++i) {
        const std::size_t at = (i - before - 1) * kEntryWords;
        const Entry entry = Entry::from(entries[at], entries[at + 1]);
        if (state_.log.matches(i, entry.term)) continue;
        if (i <= state_.log.last()) state_.log.cutAfter(i - 1);
        append(entry);
    }
    answer(from, appended, {state_.term, last});
    return std::min(words[3], last);
}

bool Replica::installSnapshot(Words body) {
    const std::uint64_t index = body[0];
    const Membership before = state_.members;
    if (!exist({body[2], body[3], body[4], 0, false}) || !state_.readSnapshot(body)) return false;
    state_.commit = snapshotAt_ = index;
    journal_.changedAll();
    context_->set(firstIndex, index + 1);
    recordItem(index);
    context_->set(raft::commit, index);
    recordMembers(before);
    return true;
}

void Replica::setCommit(std::uint64_t index) {
    assert(index > state_.commit);
    state_.commit = index;
    context_->set(raft::commit, index);
}

void Replica::applyCommand() {
    assert(state_.applied < state_.commit);
    const Entry& entry = state_.log[++state_.applied];
    state_.registers.apply(entry);
    if (role_ == leader && entry.term == state_.term && entry.serial != 0)
        tellClient(ProcessId(entry.client >> 8), entry.command, entry.client & 255, entry.serial, Outcome::done);
}

void Replica::applyChange() {
    assert(state_.applied < state_.commit);
    const Membership before = state_.members;
    if (const Membership after = before.after(state_.log[++state_.applied].command); exist(after)) state_.members = after;
    recordMembers(before);
}

void Replica::forgetOldEntries() {
    if (settings_.snapshotEvery == 0 || state_.applied - snapshotAt_ < settings_.snapshotEvery) return;
    snapshotAt_ = state_.applied;
    if (state_.applied < state_.log.first() + settings_.trailing) return;
    state_.log.forgetUpTo(state_.applied - settings_.trailing);
    journal_.changedAll();
    context_->set(firstIndex, state_.log.first());
}

void Replica::send(std::uint32_t to, MessageKind kind, std::initializer_list<std::uint64_t> words) {
    context_->send(processOf(to), kind, Words(words.begin(), words.size()), kMessageBytes);
}

void Replica::answer(std::uint32_t to, MessageKind kind, std::initializer_list<std::uint64_t> words) {
    Answer& last = answers_.emplace_back();
    last.to = processOf(to);
    last.kind = kind;
    last.count = static_cast<std::uint8_t>(words.size());
    std::copy(words.begin(), words.end(), last.words.begin());
    last.write = journal_.covering();
}

void Replica::tellClient(ProcessId client, std::uint64_t command, std::uint64_t session, std::uint64_t serial, Outcome outcome) {
    const std::uint64_t value = kindOf(static_cast<std::uint32_t>(command)) == CommandKind::read && outcome == Outcome::done
                                    ? state_.registers[registerOf(static_cast<std::uint32_t>(command))]
                                    : 0;
    const std::array<std::uint64_t, 6> words{command, session, serial,
                                             outcome, value,   leader_ == self_ + 1 && !mayLead() ? 0 : leader_};
    context_->send(client, raft::answer, words, kMessageBytes);
}

}  // namespace loom::raft
