// The state of one Raft server: role, term, vote, log and state machine. Every change goes to the journal and into the trace.
#pragma once

#include <array>
#include <initializer_list>
#include <vector>

#include "core/features/programs/protocols/raft/journal.h"
#include "core/features/programs/protocols/raft/settings.h"
#include "core/features/programs/protocols/raft/words.h"

namespace loom::raft {

// The size of a message without entries: addresses, term and indexes.
inline constexpr double kMessageBytes = 64;

class Replica {
public:
    Replica(const Settings& settings, ProcessId first, std::uint32_t count, std::uint32_t self);

    // Every call from the host begins with attach() and ends with flush(), which starts a disk write if one is needed and sends
    // the answers whose state is durable.
    void attach(ProcessContext& context) { context_ = &context; }
    void flush();
    // Reads the disk after a start. Returns false if it is empty.
    bool restore();
    void recordAll();
    // Returns whether `wait` was the end of a disk write.
    bool endWrite(WaitId wait) { return journal_.end(wait); }

    [[nodiscard]] ProcessContext& context() const { return *context_; }
    [[nodiscard]] const Settings& settings() const { return settings_; }
    [[nodiscard]] const Durable& state() const { return state_; }
    [[nodiscard]] const Journal& journal() const { return journal_; }
    [[nodiscard]] const Log& log() const { return state_.log; }
    [[nodiscard]] const Membership& members() const { return state_.members; }
    [[nodiscard]] std::uint32_t term() const { return state_.term; }
    [[nodiscard]] State role() const { return role_; }
    [[nodiscard]] std::uint32_t knownLeader() const { return leader_; }  // member + 1, or 0
    [[nodiscard]] std::uint32_t self() const { return self_; }
    [[nodiscard]] std::uint32_t count() const { return count_; }
    [[nodiscard]] ProcessId processOf(std::uint32_t member) const { return ProcessId(first_.value + member); }
    [[nodiscard]] bool mayLead() const { return has(state_.members.deciding(), self_); }
    // False if the configuration names servers that the program does not have.
    [[nodiscard]] bool exist(const Membership& members) const { return (members.all() & ~everyone_) == 0; }

    void enter(State state);
    void follow() { enter(has(state_.members.learners, self_) ? learner : follower); }
    void setTerm(std::uint32_t term);
    void setVote(std::uint32_t to);
    void setLeader(std::uint32_t to);

    void append(const Entry& entry);
    // Answers a leader's append message. Returns the index up to which the log may be committed, or 0.
    std::uint64_t acceptEntries(std::uint32_t from, Words words);
    // Returns false, and changes nothing, if `body` is not a valid snapshot.
    bool installSnapshot(Words body);
    void setCommit(std::uint64_t index);
    // Each applies the next committed entry: a command, or a change of members.
    void applyCommand();
    void applyChange();
    void forgetOldEntries();

    void send(std::uint32_t to, MessageKind kind, std::initializer_list<std::uint64_t> words);
    // Like send(), but waits until the present state is on disk.
    void answer(std::uint32_t to, MessageKind kind, std::initializer_list<std::uint64_t> words);
    void tellClient(ProcessId client, std::uint64_t command, std::uint64_t session, std::uint64_t serial, Outcome outcome);

private:
    struct Answer {
        ProcessId to;
        std::uint16_t kind = 0;
        std::uint8_t count = 0;
        std::array<std::uint64_t, 5> words{};
        std::uint64_t write = 0;  // the disk write that must end first
    };

    void recordItem(std::uint64_t index);
    void recordMembers(const Membership& before);

    Settings settings_;
    ProcessId first_;
    std::uint32_t count_, self_;
    std::uint64_t everyone_;             // the set of all possible members
    ProcessContext* context_ = nullptr;  // valid during a call from the host

    Durable state_;
    Journal journal_;
    State role_ = follower;
    std::uint32_t enteredTerm_ = 0xFFFFFFFF;  // the term with which the role was last recorded
    std::uint32_t leader_ = 0;
    std::uint64_t snapshotAt_ = 0;
    std::vector<Answer> answers_;
    std::size_t answersSent_ = 0;
};

}  // namespace loom::raft
