// A Raft of five servers, small enough to be wrong on purpose: elections, appends of one entry, disks. A plan picks what happens
// next: any message arrives, is lost or repeated, anybody loses patience or crashes. So rare orders of events come soon.
#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstdint>
#include <functional>
#include <vector>

#include "core/base/rng.h"
#include "core/features/programs/protocols/raft/words.h"

namespace loom::raft::test {

enum class Fault : std::uint8_t {
    none,
    commitsOldTerms,  // commits entries of earlier terms by counting
    forgetsVote,      // in a crash
    answersTooSoon,   // before its disk has the entry
    votesForAnyLog,   // also for one that lacks what it knows
};

class SmallRaft {
public:
    static constexpr std::uint32_t kServers = 5;

    SmallRaft(std::uint64_t seed, Fault fault, std::function<void(const Record&)> tell)
        : draw_(seed, Purpose::test, 3), fault_(fault), tell_(std::move(tell)) {
        for (std::uint32_t i = 0; i < kServers; ++i) note(RecordKind::processUp, i, i, 0);
    }

    void step() {
        ++now_;
        const auto self = static_cast<std::uint32_t>(draw_.below(kServers));
        Server& server = servers_[self];
        const std::uint64_t what = draw_.below(100);
        if (what < 70 && !mail_.empty()) {
            const std::size_t at = draw_.below(mail_.size());
            const Mail mail = mail_[at];
            if (draw_.below(10) > 0) {
                mail_[at] = mail_.back();
                mail_.pop_back();
            }
            if (draw_.below(10) > 0) hear(mail);
        } else if (what < 80) {
            if (server.state == leader) append(self, {server.term, ++lastCommand_});
        } else if (what < 92) {
            if (server.state == leader)
                for (std::uint32_t to = 0; to < kServers; ++to) sendNext(self, to);
        } else if (what < 95) {
            if (server.state != leader) campaign(self);
        } else if (what < 98) {
            crash(self);
        } else {
            server.disk = server.log;
        }
    }

private:
    struct Entry {
        std::uint32_t term = 0, command = 0;
    };
    struct Server {
        std::uint32_t state = follower, term = 0, vote = 0, life = 0;
        std::vector<Entry> log{Entry{}}, disk{Entry{}};  // from entry 0, which is none
        std::size_t commit = 0;
        std::uint32_t votes = 0;
        std::array<std::size_t, kServers> next{}, match{};
    };
    struct Mail {
        MessageKind kind = MessageKind::append;
        std::uint32_t from = 0, to = 0, term = 0;
        std::size_t index = 0;      // append: before the entry; requestVote: the last; appended: equal up to here
        std::uint32_t logTerm = 0;  // there
        std::size_t commit = 0;
        Entry entry = {};  // append; term 0: none
        bool refused = false;
    };

    void note(RecordKind kind, std::uint32_t self, std::uint32_t a, std::uint32_t b = Record::kNone, std::uint16_t extra = 0) {
        tell_(Record{Time::fromNanoseconds(now_), kind, 0, extra, self, a, b});
    }
    void enter(std::uint32_t self, std::uint32_t state, std::uint32_t term) {
        Server& server = servers_[self];
        if (term != server.term) server.vote = 0;
        server.term = term;
        server.state = state;
        note(RecordKind::stateEntered, self, state, term);
    }
    void noteItem(std::uint32_t self, std::size_t index) {
        note(RecordKind::itemSet, self, static_cast<std::uint32_t>(index), servers_[self].log[index].term, terms);
        note(RecordKind::itemSet, self, static_cast<std::uint32_t>(index), servers_[self].log[index].command, commands);
    }
    void append(std::uint32_t self, Entry entry) {
        Server& server = servers_[self];
        server.log.push_back(entry);
        if (fault_ != Fault::answersTooSoon) server.disk = server.log;
        server.match[self] = server.log.size() - 1;
        noteItem(self, server.log.size() - 1);
    }
    void commitTo(std::uint32_t self, std::size_t index) {
        Server& server = servers_[self];
        if (index <= server.commit) return;
        server.commit = index;
        note(RecordKind::valueSet, self, static_cast<std::uint32_t>(index), 0, raft::commit);
    }
    void crash(std::uint32_t self) {
        Server& server = servers_[self];
        note(RecordKind::processDown, self, 1);
        note(RecordKind::processUp, self, self, ++server.life);
        if (fault_ == Fault::forgetsVote) server.vote = 0;
        server.state = follower;
        server.log = server.disk;
        server.commit = 0;
        note(RecordKind::stateEntered, self, follower, server.term);
        note(RecordKind::itemSet, self, 1, Record::kNone, terms);
        note(RecordKind::itemSet, self, 1, Record::kNone, commands);
        for (std::size_t i = 1; i < server.log.size(); ++i) noteItem(self, i);
    }
    void campaign(std::uint32_t self) {
        Server& server = servers_[self];
        enter(self, candidate, server.term + 1);
        server.vote = self + 1;
        server.votes = 1U << self;
        for (std::uint32_t to = 0; to < kServers; ++to)
            if (to != self) mail_.push_back({requestVote, self, to, server.term, server.log.size() - 1, server.log.back().term});
    }
    void sendNext(std::uint32_t self, std::uint32_t to) {
        const Server& server = servers_[self];
        if (to == self) return;
        const std::size_t next = server.next[to];
        const Entry entry = next < server.log.size() ? server.log[next] : Entry{};
        mail_.push_back({MessageKind::append, self, to, server.term, next - 1, server.log[next - 1].term, server.commit, entry});
    }

    void hear(const Mail& mail) {
        Server& server = servers_[mail.to];
        if (mail.term > server.term) enter(mail.to, follower, mail.term);
        if (mail.term < server.term) return;
        if (mail.kind == requestVote) {
            const std::pair own(server.log.back().term, server.log.size() - 1);
            const bool knowsAll = std::pair(mail.logTerm, mail.index) >= own || fault_ == Fault::votesForAnyLog;
            if (!knowsAll || (server.vote != 0 && server.vote != mail.from + 1)) return;
            server.vote = mail.from + 1;
            mail_.push_back({voted, mail.to, mail.from, server.term});
        } else if (mail.kind == voted && server.state == candidate) {
            server.votes |= 1U << mail.from;
            if (std::popcount(server.votes) <= static_cast<int>(kServers / 2)) return;
            enter(mail.to, leader, server.term);
            server.next.fill(server.log.size());
            server.match.fill(0);
            server.match[mail.to] = server.log.size() - 1;
        } else if (mail.kind == MessageKind::append) {
            heardAppend(server, mail);
        } else if (mail.kind == appended && server.state == leader) {
            heardAppended(server, mail);
        }
    }
    void heardAppend(Server& server, const Mail& mail) {
        if (server.state == candidate) enter(mail.to, follower, server.term);
        if (mail.index >= server.log.size() || server.log[mail.index].term != mail.logTerm) {
            mail_.push_back({appended, mail.to, mail.from, server.term, mail.index, 0, 0, {}, true});
            return;
        }
        std::size_t last = mail.index;
        if (mail.entry.term != 0) {
            ++last;
            if (last < server.log.size() && server.log[last].term != mail.entry.term) server.log.resize(last);
            if (last == server.log.size()) append(mail.to, mail.entry);
        }
        mail_.push_back({appended, mail.to, mail.from, server.term, last});
        commitTo(mail.to, std::min(mail.commit, last));
    }
    void heardAppended(Server& server, const Mail& mail) {
        if (mail.refused) {
            server.next[mail.from] = std::max<std::size_t>(1, std::min(server.next[mail.from], mail.index));
            return;
        }
        server.match[mail.from] = std::max(server.match[mail.from], mail.index);
        server.next[mail.from] = server.match[mail.from] + 1;
        std::array<std::size_t, kServers> sorted = server.match;
        std::sort(sorted.begin(), sorted.end());
        const std::size_t reached = sorted[kServers / 2];
        if (server.log[reached].term == server.term || fault_ == Fault::commitsOldTerms) commitTo(mail.to, reached);
    }

    RandomStream draw_;
    Fault fault_;
    std::function<void(const Record&)> tell_;
    std::array<Server, kServers> servers_;
    std::vector<Mail> mail_;
    std::uint32_t lastCommand_ = 0;
    std::int64_t now_ = 0;
};

}  // namespace loom::raft::test
