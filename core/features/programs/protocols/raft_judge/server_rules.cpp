#include <algorithm>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/features/programs/protocols/raft/words.h"
#include "core/features/programs/protocols/raft_judge/log_history.h"
#include "core/features/programs/protocols/raft_judge/raft_judge.h"

namespace loom::raft {

namespace {

class ServerRules final : public RuleFold {
public:
    ServerRules(const Population& population, const ProgramInstance& servers)
        : population_(population), servers_(servers), serverStates_(servers.count) {}

    void read(std::size_t index, const Record& record) override {
        if (record.kind < RecordKind::processUp || record.kind > RecordKind::itemSet || !servers_.has(record.process())) return;
        index_ = index;
        self_ = record.subject - servers_.first.value;
        ServerState& serverState = serverStates_[self_];
        switch (record.kind) {
            case RecordKind::processUp:
            case RecordKind::processDown:
                serverState.state = follower;
                serverState.commit = 0;
                return;
            case RecordKind::stateEntered:
                serverState.state = record.a;
                serverState.term = record.b;
                if (record.a == leader) checkLeader(serverState);
                return;
            case RecordKind::valueSet:
                if (record.extra == firstIndex && valueOf(record) > 0) serverState.log.setSnapshot(valueOf(record) - 1);
                if (record.extra == commit) setCommit(serverState, valueOf(record));
                return;
            case RecordKind::itemSet:
                return setItem(serverState, record);
            default:
                return;
        }
    }

private:
    struct ServerState {
        std::uint32_t state = follower, term = 0;
        LogHistory log;
        std::uint64_t commit = 0;
        std::uint64_t checked = 0;  // entries up to this index match the committed ones
    };
    // An entry as it was recorded first. `before`: term of the entry before it; 0: not known, or there is none.
    struct Seen {
        std::uint32_t term = 0, command = 0, before = 0;
    };
    struct Reach {
        std::uint32_t term = 0;
        std::uint64_t index = 0;
    };

    void blame(const char* rule, const std::string& what) {
        breaches.push_back({index_, rule, population_.processes[servers_.process(self_).index()].name + " " + what});
    }
    static std::string entry(std::uint64_t index) { return "entry " + std::to_string(index); }

    void checkLeader(const ServerState& serverState) {
        const std::uint32_t other = leaders_.emplace(serverState.term, self_).first->second;
        if (other != self_)
            blame("election safety", "leads in term " + std::to_string(serverState.term) + ", in which " +
                                         population_.processes[servers_.process(other).index()].name + " led");
        // A former leader need not have entries committed in later terms. Log matching covers all earlier entries.
        const auto later = std::partition_point(reached_.begin(), reached_.end(),
                                                [&](const Reach& reach) { return reach.term < serverState.term; });
        if (later == reached_.begin()) return;
        const std::uint64_t index = std::prev(later)->index;
        if (index < serverState.log.first() || (serverState.log.holds(index) && serverState.log[index] == committed_[index - 1]))
            return;
        blame("leader completeness",
              "leads in term " + std::to_string(serverState.term) + " without " + entry(index) + ", which was committed before");
    }

    void setItem(ServerState& serverState, const Record& record) {
        const std::uint64_t index = record.a;
        if (index == 0) return;  // entries begin with 1
        const bool cut = record.b == Record::kNone;
        if (record.extra == terms) {
            if (serverState.state == leader && index <= serverState.log.last())
                blame("leader append-only", (cut ? "removes " : "replaces ") + entry(index) + " while it leads");
            serverState.log.endBefore(index);
            serverState.checked = std::min(serverState.checked, index - 1);
            if (!cut) serverState.log.append(record.b);
        } else if (record.extra == commands && !cut && index == serverState.log.last() && serverState.log.holds(index)) {
            serverState.log.setLastCommand(record.b);
            checkMatch(serverState.log, index);
            checkCommitted(serverState);
        }
    }

    Seen& seen(std::uint64_t index, std::uint32_t term) {
        if (index == first_.size()) first_.push_back({});
        if (index < first_.size() && (first_[index].term == term || first_[index].term == 0)) return first_[index];
        return others_[index << 32 | term];
    }

    void checkMatch(const LogHistory& log, std::uint64_t index) {
        const LogHistory::Item item = log[index];
        const std::uint32_t before = log.holds(index - 1) ? log[index - 1].term : 0;
        Seen& known = seen(index, item.term);
        if (known.term == 0) known = {item.term, item.command, before};
        if (known.command != item.command)
            blame("log matching", "has another command as " + entry(index) + " of term " + std::to_string(item.term) +
                                      " than was recorded before");
        else if (before != 0 && known.before != 0 && before != known.before)
            blame("log matching", "has another entry before " + entry(index) + " of term " + std::to_string(item.term) +
                                      " than was recorded before");
        if (known.before == 0) known.before = before;
    }

    void setCommit(ServerState& serverState, std::uint64_t index) {
        if (index < serverState.commit)
            blame("state machine safety", "takes back that " + entry(serverState.commit) + " is committed");
        serverState.commit = index;
        if (index > 0 && index > serverState.log.last())
            blame("state machine safety", "takes " + entry(index) + " for committed, which it does not have");
        checkCommitted(serverState);
    }

    void checkCommitted(ServerState& serverState) {
        const std::uint64_t end = std::min(serverState.commit, serverState.log.last());
        for (std::uint64_t i = std::max(serverState.checked + 1, serverState.log.first()); i <= end; ++i) {
            if (i <= committed_.size()) {
                if (committed_[i - 1] != serverState.log[i])
                    blame("state machine safety", "has another " + entry(i) + " committed than was committed before");
            } else if (i == committed_.size() + 1) {
                committed_.push_back(serverState.log[i]);
                while (!reached_.empty() && reached_.back().term >= serverState.term) reached_.pop_back();
                reached_.push_back({serverState.term, i});
            } else {
                blame("state machine safety", "has a snapshot up to " + entry(i) + ", which nobody had committed");
                break;
            }
        }
        serverState.checked = std::max(serverState.checked, end);
    }

    const Population& population_;
    const ProgramInstance& servers_;
    std::vector<ServerState> serverStates_;                     // by member
    std::unordered_map<std::uint32_t, std::uint32_t> leaders_;  // the leader of each term
    std::vector<Seen> first_ = std::vector<Seen>(1);            // the first entry seen at each index
    std::unordered_map<std::uint64_t, Seen> others_;            // entries of other terms, keyed by index << 32 | term
    std::vector<LogHistory::Item> committed_;                   // from entry 1 on
    std::vector<Reach> reached_;                                // the commit index at the end of each term, ascending
    std::size_t index_ = 0;                                     // the index of the record being read
    std::uint32_t self_ = 0;                                    // the member that the current record concerns
};

}  // namespace

std::unique_ptr<RuleFold> makeServerRules(const Population& population, const ProgramInstance& servers, const MessageLog&) {
    return std::make_unique<ServerRules>(population, servers);
}

}  // namespace loom::raft
