// The numbering of the records and messages of `raft` and `raft-client`. The servers share nothing else with their checkers.
#pragma once

#include <cstdint>

#include "core/base/message.h"
#include "core/model/process/program.h"

namespace loom::raft {

// A member is a server's position among the processes of its program, from 0. A set of members is a word with a bit for each.
// "member + 1" is 0 for none.
inline constexpr std::uint32_t kMaxMembers = 64;

// ProgramLabels::states of a server. `enter` comes with the term, and again when a follower's or a learner's term changes.
enum State : std::uint32_t { follower = 0, candidate = 1, preCandidate = 2, leader = 3, learner = 4 };

// ProgramLabels::states of a client; the detail is the number of commands answered.
enum ClientState : std::uint32_t { clientBusy = 0, clientDone = 1 };

// ProgramLabels::values of a client.
enum ClientValue : std::uint16_t { answeredAfter = 0 };  // ns from the first request to the answer of the last command

// ProgramLabels::values of a server, recorded when it starts and when they change.
enum Value : std::uint16_t {
    commit = 0,      // index of the last entry known to be committed; falls only at a restart
    vote = 1,        // member + 1 that has this term's vote
    firstIndex = 2,  // first entry still in the log: those before it are in the snapshot. Recorded before the items it explains
    leaderSeen = 3,  // member + 1 of the presumed leader
    voters = 4,      // set of members whose majority decides
    outgoing = 5,    // in joint consensus: the set whose majority is needed as well; else 0
    learners = 6,    // set of members that receive the log and do not count
    lastRead = 7,    // what a register held when a person asked for it here; recorded for every such read
};

// ProgramLabels::lists of a server. Item i is entry i of the log; entries begin with 1, so there is no item 0. Both lists are set
// for every entry, its term first. After a crash all items that the disk gave back are set again, from firstIndex - 1 on. That
// item, if not 0, is the last entry of the snapshot: its term and command are known, those before it are gone.
enum List : std::uint16_t { terms = 0, commands = 1 };

// ProgramLabels::messages, the same for both programs. Each comment lists the payload. All but the clients' begin with the
// sender's term, or the term it would have (preVote and granted preVoted).
enum MessageKind : std::uint16_t {
    append = 0,         // term, index and term of the entry before, commit, entries of kEntryWords each
    appended = 1,       // term, index: the logs are equal up to here; refused: index asked about, 1, hint index, hint term
    requestVote = 2,    // term, index and term of the last entry
    voted = 3,          // term, 1 if refused
    preVote = 4,        // as requestVote
    preVoted = 5,       // as voted
    heartbeat = 6,      // term, commit, the leader's stamp: its clock in ns, never twice the same
    heartbeatSeen = 7,  // term, that stamp
    snapshot = 8,  // term, index and term << 32 | command of its last entry, voters, outgoing, learners, learners to be, flags,
                   // count of registers, register << 32 | value each, client << 32 | serial of each session
    request = 9,   // command, session, serial. The same three again: a retry, to be carried out once
    answer = 10,   // the request's three, Outcome, what was read, member + 1 of the leader to ask
};
inline constexpr std::uint32_t kEntryWords = 2;  // term << 32 | command, client << 32 | serial

// A client's operation begins when the first request with its session and serial is sent, and ends when an answer with `done`
// arrives. A session has one operation at a time.
enum Outcome : std::uint64_t {
    done = 0,
    notLeader = 1,  // not carried out by this server; ask the leader named, if any
    refused = 2,    // not a valid command, so never carried out
};

// A command is a u32: kind in the upper 3 bits, then
//   write:   5 bits register (0 = a ... 25 = z), 24 bits value
//   read:    5 bits register; never stands in a log
//   change, jointChange: 2 bits Transition, kMaxMemberChanges changes of 8 bits: 2 bits Change, 6 bits member
enum class CommandKind : std::uint32_t { noOp = 0, write = 1, read = 2, change = 3, jointChange = 4 };
// jointChange: joint consensus where it is needed, and without changes: leave it. change: one change, no joint consensus.
enum class Change : std::uint32_t { none = 0, addVoter = 1, addLearner = 2, remove = 3 };
enum class Transition : std::uint32_t { automatic = 0, implicit = 1, manual = 2 };

inline constexpr std::uint32_t kMaxMemberChanges = 3;

// An input that begins with kGivenLog | term gives a server that term, and an entry for each term that follows. Such an entry
// is a no-op whose value is its term, so that it differs from a new leader's no-op and from every command of a client.
inline constexpr std::uint64_t kGivenLog = std::uint64_t{1} << 32;
inline constexpr std::uint32_t kPlainRegister = 23;  // the register x

inline constexpr std::uint32_t kRegisters = 26;
inline constexpr std::uint32_t kMaxValue = (1U << 24) - 1;

constexpr CommandKind kindOf(std::uint32_t command) { return static_cast<CommandKind>(command >> 29); }
constexpr std::uint32_t registerOf(std::uint32_t command) { return command >> 24 & 31; }
constexpr std::uint32_t valueOf(std::uint32_t command) { return command & kMaxValue; }
constexpr std::uint32_t writeCommand(std::uint32_t which, std::uint32_t value) { return 1U << 29 | which << 24 | value; }
constexpr std::uint32_t givenCommand(std::uint32_t term) { return term & kMaxValue; }
constexpr std::uint32_t readCommand(std::uint32_t which) { return 2U << 29 | which << 24; }
constexpr Transition transitionOf(std::uint32_t command) { return static_cast<Transition>(command >> 27 & 3); }
constexpr Change changeOf(std::uint32_t command, std::uint32_t i) { return static_cast<Change>(command >> (8 * i + 6) & 3); }
constexpr std::uint32_t memberOf(std::uint32_t command, std::uint32_t i) { return command >> 8 * i & 63; }

ProgramLabels serverLabels();
ProgramLabels clientLabels();

}  // namespace loom::raft
