#include "core/features/programs/protocols/raft/server.h"

#include <algorithm>
#include <utility>

namespace loom::raft {

namespace {

// The minimum number of words in a message, by MessageKind.
constexpr std::array<std::size_t, 9> kFewestWords{4, 2, 3, 2, 3, 2, 3, 2, 8};

constexpr bool fromLeader(std::uint16_t kind) { return kind == raft::append || kind == heartbeat || kind == snapshot; }

}  // namespace

Server::Server(const Settings& settings, ProcessId first, std::uint32_t count, std::uint32_t self)
    : replica_(settings, first, count, self) {}

void Server::start(ProcessContext& context) {
    replica_.attach(context);
    if (replica_.restore() && replica_.settings().reads == Reads::lease) election_.honourLease();
    election_.resetTimer();
    election_.drawTimeout();
    replica_.follow();
    replica_.recordAll();
    settle();
}

void Server::settle() {
    election_.armTimer();
    replica_.flush();
}

void Server::elapsed(WaitId wait, ProcessContext& context) {
    replica_.attach(context);
    if (replica_.endWrite(wait)) {
        // A leader's entries travel while its own disk writes; it counts itself now (dissertation, section 10.2.1).
        if (replica_.role() == leader && replica_.journal().lastTerm() == replica_.term() && followers_.storedOwnLog() &&
            advanceCommit())
            followers_.broadcastAppends(replica_.settings().tellCommit);
        if (election_.askIfVoteIsStored()) countBallot();
    } else if (election_.isTimer(wait)) {
        if (election_.timedOut()) standForElection();
    } else if (wait == heartbeatWait_) {
        heartbeatWait_ = context.after(replica_.settings().heartbeat);
        followers_.broadcastHeartbeats();
    } else if (wait == quorumWait_) {
        quorumWait_ = context.after(replica_.settings().quorumTimeout);
        if (!followers_.checkQuorum()) becomeFollower(replica_.term(), 0);
    } else if (wait == changeWait_) {
        changeWait_ = 0;
        applyChange();
    }
    settle();
}

void Server::hear(const ProcessMessage& message, ProcessContext& context) {
    replica_.attach(context);
    context.spend(replica_.settings().work);
    const std::uint32_t from = message.from.value - replica_.processOf(0).value;
    if (message.kind == request) {
        heardRequest(message);
    } else if (message.kind == raft::answer) {
        if (message.words.size() == 6 && message.words[3] == Outcome::done &&
            kindOf(static_cast<std::uint32_t>(message.words[0])) == CommandKind::read)
            context.set(lastRead, message.words[4]);
    } else if (from < replica_.count() && from != replica_.self() && message.kind < kFewestWords.size() &&
               message.words.size() >= kFewestWords[message.kind]) {
        heardMember(from, message);
    }
    settle();
}

void Server::asked(Words words, ProcessContext& context) {
    replica_.attach(context);
    if (!words.empty() && words[0] >> 32 == kGivenLog >> 32) return takeGivenLog(words);
    for (const std::uint64_t word : words) {
        const auto command = static_cast<std::uint32_t>(word);
        if (word != command) continue;
        if (replica_.settings().reads == Reads::local && kindOf(command) == CommandKind::read)
            reads_.read({context.self(), command, 0, 0, 0, 0});
        else
            inputs_.push_back(command);
    }
    if (replica_.knownLeader() != 0) serveInputs();
    settle();
}

void Server::takeGivenLog(Words words) {
    if (replica_.term() > 0 || replica_.log().last() > 0)
        return replica_.context().fail(Message("a server can be given a log only before it has a term"));
    becomeFollower(static_cast<std::uint32_t>(words[0]), 0);
    for (const std::uint64_t word : words.subspan(1)) {
        const auto term = static_cast<std::uint32_t>(word);
        replica_.append({term, givenCommand(term), 0, 0});
    }
    settle();
}

void Server::setLeader(std::uint32_t to) {
    if (to == replica_.knownLeader()) return;
    replica_.setLeader(to);
    if (to != 0) serveInputs();
}

void Server::becomeFollower(std::uint32_t term, std::uint32_t newLeader) {
    if (replica_.role() == leader) {
        replica_.context().cancel(heartbeatWait_);
        replica_.context().cancel(quorumWait_);
        heartbeatWait_ = quorumWait_ = 0;
        reads_.clear();  // their clients ask the next leader
    }
    replica_.setTerm(term);
    election_.resetTimer();
    election_.drawTimeout();
    replica_.follow();
    setLeader(newLeader);
}

void Server::standForElection() {
    election_.resetTimer();
    // A server that has not applied a committed change of members does not know whom to ask (etcd, raft.go, hup).
    if (!replica_.mayLead() || changeWait_ != 0) return;
    if (!replica_.settings().preVote) return election_.campaign();
    election_.beginPreVote();
    countBallot();
}

void Server::countBallot() {
    switch (election_.ballot()) {
        case Ballot::won:
            replica_.role() == preCandidate ? election_.campaign() : becomeLeader();
            break;
        case Ballot::lost:
            if (replica_.settings().concedes) becomeFollower(replica_.term(), 0);
            break;
        case Ballot::open:
            break;
    }
}

void Server::becomeLeader() {
    followers_.beginTerm();
    pendingChange_ = replica_.log().last();  // the log may hold an uncommitted change
    replica_.enter(leader);
    heartbeatWait_ = replica_.context().after(replica_.settings().heartbeat);
    if (replica_.settings().checkQuorum) quorumWait_ = replica_.context().after(replica_.settings().quorumTimeout);
    // Nothing of earlier terms is committed before an entry of this one is (dissertation, sections 3.6.2 and 6.4).
    replica_.append({replica_.term(), 0, 0, 0});
    setLeader(replica_.self() + 1);
    followers_.broadcastAppends(true);
}

void Server::heardMember(std::uint32_t from, const ProcessMessage& message) {
    const Words words = message.words;
    if (words[0] >= 0xFFFFFFFF) return;
    const auto term = static_cast<std::uint32_t>(words[0]);
    const bool asksForVote = message.kind == requestVote || message.kind == preVote;
    if (term > replica_.term()) {
        if (asksForVote && election_.trustsLeader()) return;
        // A pre-vote is about a term that may never begin.
        if (message.kind != preVote && !(message.kind == preVoted && words[1] == 0))
            becomeFollower(term, fromLeader(message.kind) ? from + 1 : 0);
    } else if (term < replica_.term()) {
        // A stale leader must hear of the new term where vote requests do not tell it (etcd, raft.go, Step).
        if ((replica_.settings().checkQuorum || replica_.settings().preVote) &&
            (message.kind == heartbeat || message.kind == raft::append))
            replica_.answer(from, appended, {replica_.term(), 0});
        else if (message.kind == preVote)
            replica_.answer(from, preVoted, {replica_.term(), 1});
        return;
    }
    if (asksForVote) {
        election_.heardVoteRequest(from, message.kind, words);
    } else if (fromLeader(message.kind)) {
        if (replica_.role() != leader) heardLeader(from, message.kind, words);
    } else if (replica_.role() == leader) {
        if (!has(replica_.members().all(), from)) return;
        if (message.kind == appended) heardAppended(from, words);
        if (message.kind == heartbeatSeen) heardHeartbeatSeen(from, words);
    } else if ((replica_.role() == candidate && message.kind == voted) ||
               (replica_.role() == preCandidate && message.kind == preVoted)) {
        if (election_.heardVote(from, words[1] == 0)) countBallot();
    }
}

void Server::heardLeader(std::uint32_t from, std::uint16_t kind, Words words) {
    if (replica_.role() == candidate || replica_.role() == preCandidate) becomeFollower(replica_.term(), from + 1);
    election_.resetTimer();
    setLeader(from + 1);
    if (kind == raft::append) {
        commitTo(replica_.acceptEntries(from, words));
    } else if (kind == snapshot) {
        heardSnapshot(from, words);
    } else {
        commitTo(std::min(words[1], replica_.log().last()));
        replica_.send(from, heartbeatSeen, {replica_.term(), words[2]});
    }
}

void Server::heardSnapshot(std::uint32_t from, Words words) {
    const Words body = words.subspan(1);
    const std::uint64_t index = body[0], term = body[1] >> 32;
    if (index <= replica_.state().commit || replica_.log().matches(index, term)) {
        commitTo(index);
    } else {
        if (!replica_.installSnapshot(body)) return;
        replica_.context().cancel(std::exchange(changeWait_, 0));
    }
    replica_.answer(from, appended, {replica_.term(), replica_.state().commit});
}

void Server::heardAppended(std::uint32_t from, Words words) {
    if (!followers_.heardAppended(from, words)) return;
    if (advanceCommit())
        followers_.broadcastAppends(replica_.settings().tellCommit);
    else if (replica_.settings().tellCommit && progressOf(from).missesCommit(replica_.state().commit))
        followers_.sendAppend(from, true);
    while (followers_.sendAppend(from, false)) {
    }
}

void Server::heardHeartbeatSeen(std::uint32_t from, Words words) {
    followers_.heardHeartbeatSeen(from, words);
    reads_.answerReads();
    if (followers_.knowOfRemoval()) becomeFollower(replica_.term(), 0);
}

void Server::heardRequest(const ProcessMessage& message) {
    if (message.words.size() != 3 || message.words[1] > 255 || message.words[2] >= 0xFFFFFFFF || message.from.value >= 1U << 24)
        return;
    const std::uint64_t session = message.words[1], serial = message.words[2];
    const auto command = static_cast<std::uint32_t>(message.words[0]);
    const CommandKind kind = kindOf(command);
    const bool known =
        message.words[0] == command && (changesMembers(command) || kind == CommandKind::read || kind == CommandKind::write);
    if (!known || (!changesMembers(command) && registerOf(command) >= kRegisters)) {
        replica_.tellClient(message.from, message.words[0], session, serial, refused);
        return;
    }
    if (kind == CommandKind::read) {
        reads_.read({message.from, command, session, serial, 0, 0});
        return;
    }
    const std::uint32_t client = message.from.value << 8 | static_cast<std::uint32_t>(session);
    if (replica_.role() != leader || !replica_.mayLead())
        replica_.tellClient(message.from, command, session, serial, notLeader);
    else if (replica_.state().registers.carriedOut(client, static_cast<std::uint32_t>(serial)))
        replica_.tellClient(message.from, command, session, serial, Outcome::done);
    else
        propose({replica_.term(), command, serial == 0 ? 0 : client, static_cast<std::uint32_t>(serial)});
}

// A follower forwards the user's commands to the leader.
void Server::serveInputs() {
    const std::vector<std::uint32_t> inputs = std::exchange(inputs_, {});
    for (const std::uint32_t command : inputs) {
        if (replica_.role() != leader)
            replica_.send(replica_.knownLeader() - 1, request, {command, 0, 0});
        else if (kindOf(command) == CommandKind::read)
            reads_.read({replica_.context().self(), command, 0, 0, 0, 0});
        else
            propose({replica_.term(), command, 0, 0});
    }
}

void Server::propose(const Entry& entry) {
    if (!replica_.mayLead()) return;
    Entry accepted = entry;
    if (changesMembers(entry.command)) {
        // One change at a time; an impossible change becomes a no-op (etcd, raft.go, stepLeader).
        const bool possible = pendingChange_ <= replica_.state().applied &&
                              replica_.members().joint() == leavesJoint(entry.command) &&
                              replica_.exist(replica_.members().after(entry.command));
        if (possible)
            pendingChange_ = replica_.log().last() + 1;
        else
            accepted.command = 0;
    }
    replica_.append(accepted);
    followers_.broadcastAppends(true);
}

// Only an entry of this term is committed by counting; those before it are committed with it (dissertation, section 3.6.2).
bool Server::advanceCommit() {
    const std::uint64_t reached = followers_.quorumIndex();
    if (reached <= replica_.state().commit || !replica_.log().matches(reached, replica_.term())) return false;
    commitTo(reached);
    reads_.beginWaitingReads();
    return true;
}

void Server::commitTo(std::uint64_t index) {
    if (index <= replica_.state().commit) return;
    replica_.setCommit(index);
    apply();
}

void Server::apply() {
    while (replica_.state().applied < replica_.state().commit && changeWait_ == 0) {
        const Entry& entry = replica_.log()[replica_.state().applied + 1];
        if (changesMembers(entry.command)) {
            // The change is deferred, so that the messages of this call still go to the old members.
            changeWait_ = replica_.context().after(Time::zero());
            return;
        }
        replica_.applyCommand();
    }
    if (replica_.role() == leader && replica_.members().leavesAlone && replica_.state().applied >= pendingChange_)
        propose({replica_.term(), static_cast<std::uint32_t>(CommandKind::jointChange) << 29, 0, 0});
    replica_.forgetOldEntries();
}

void Server::applyChange() {
    const std::uint64_t before = replica_.members().all();
    replica_.applyChange();
    followers_.add(replica_.members().all() & ~before);
    if (replica_.role() == leader && !replica_.mayLead() && replica_.settings().leaveAtOnce) {
        becomeFollower(replica_.term(), 0);
    } else if (replica_.role() == leader) {
        if (!replica_.mayLead()) followers_.announceRemoval();
        followers_.broadcastAppends(advanceCommit() && replica_.settings().tellCommit);
    } else if (replica_.role() == follower || replica_.role() == learner) {
        replica_.follow();
    }
    apply();
    reads_.answerReads();
}

}  // namespace loom::raft
