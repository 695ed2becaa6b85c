// The metrics of Raft's servers: how long the cluster was without a leader, and what a command costs.
#include <algorithm>
#include <bit>
#include <deque>
#include <set>

#include "core/features/programs/protocols/latencies.h"
#include "core/features/programs/protocols/raft/words.h"
#include "core/features/programs/protocols/raft_judge/raft_judge.h"

namespace loom::raft {

namespace {

class ServerFigures final : public FigureFold {
public:
    explicit ServerFigures(const ProgramInstance& servers) : servers_(servers), serverStates_(servers.count) {}

    void read(std::size_t, const Record& record) override {
        if (record.kind == RecordKind::messageSent) {
            if (record.a != Record::kNone && servers_.has(ProcessId(record.a)) && servers_.has(ProcessId(record.b))) ++messages_;
            return;
        }
        if (record.kind > RecordKind::itemSet || !servers_.has(record.process())) return;
        const std::uint32_t self = record.subject - servers_.first.value;
        switch (record.kind) {
            case RecordKind::processUp:
                up_ |= bitOf(self);
                return;
            case RecordKind::processDown:
                up_ &= ~bitOf(self);
                leave(self, record.time);
                winnable_ = winnable_ && majorityIsUp();
                return;
            case RecordKind::stateEntered:
                if (record.a == candidate) {
                    campaigns_.insert(record.b);
                    if (majorityIsUp()) winnableCampaigns_.insert(record.b);
                }
                if (record.a == leader) return lead(self, record.b, record.time);
                return leave(self, record.time);
            case RecordKind::itemSet:
                if (record.extra == commands) noteEntry(serverStates_[self], record.a, record.b);
                if (record.extra == commands && serverStates_[self].leads && record.b != Record::kNone &&
                    kindOf(record.b) != CommandKind::noOp)
                    serverStates_[self].waiting.push_back({record.a, record.time});
                return;
            case RecordKind::valueSet:
                if (record.extra == voters) voters_ = valueOf(record);
                if (record.extra == commit) setCommit(serverStates_[self], valueOf(record), record.time);
                return;
            default:
                return;
        }
    }

    [[nodiscard]] std::vector<Figure> figures(Time end) const override {
        const double leaderless = (leaderless_ + (led_ ? Time::zero() : end - since_)).seconds();
        std::vector<Figure> all{{"elections", static_cast<double>(campaigns_.size())}, {"time without a leader", leaderless}};
        if (!winnableCampaigns_.empty()) {
            const auto winnable = static_cast<double>(winnableCampaigns_.size());
            all.push_back({"split votes", (winnable - static_cast<double>(won_)) / winnable});
        }
        if (successions_ > 0) all.push_back({"election time", succeeding_.seconds() / static_cast<double>(successions_)});
        if (!latencies_.empty()) {
            all.push_back({"median commit latency", latencies_.quantile(0.5)});
            all.push_back({"99 % commit latency", latencies_.quantile(0.99)});
            all.push_back({"messages a command", static_cast<double>(messages_) / static_cast<double>(latencies_.size())});
        }
        all.push_back({"commands committed", static_cast<double>(committedCommands_)});
        return all;
    }

private:
    struct Waiting {
        std::uint64_t index = 0;
        Time since;
    };
    struct ServerState {
        bool leads = false;
        std::deque<Waiting> waiting;       // commands it has appended as a leader and not committed
        std::deque<std::uint64_t> logged;  // ascending indices of the commands in its log that are not known to be committed
    };

    static std::uint64_t bitOf(std::uint32_t member) { return std::uint64_t{1} << member % kMaxMembers; }
    // Counts among the most recently recorded voters.
    [[nodiscard]] bool majorityIsUp() const { return 2 * std::popcount(up_ & voters_) > std::popcount(voters_); }

    // Only the leader of the newest term counts; an older one may not know yet that it was deposed.
    void lead(std::uint32_t self, std::uint32_t term, Time now) {
        serverStates_[self].leads = true;
        if (winnableCampaigns_.contains(term)) ++won_;
        if (term < term_) return;
        if (!led_) {
            leaderless_ += now - since_;
            if (term_ > 0 && winnable_) {
                succeeding_ += now - since_;
                ++successions_;
            }
        }
        term_ = term;
        leader_ = self;
        led_ = true;
    }
    void leave(std::uint32_t self, Time now) {
        serverStates_[self].leads = false;
        serverStates_[self].waiting.clear();
        if (!led_ || leader_ != self) return;
        led_ = false;
        since_ = now;
        winnable_ = majorityIsUp();
    }
    // Notes that the log now ends at `index`.
    static void noteEntry(ServerState& seen, std::uint64_t index, std::uint32_t command) {
        while (!seen.logged.empty() && seen.logged.back() >= index) seen.logged.pop_back();
        if (command != Record::kNone && kindOf(command) != CommandKind::noOp) seen.logged.push_back(index);
    }
    void setCommit(ServerState& seen, std::uint64_t index, Time now) {
        for (; !seen.logged.empty() && seen.logged.front() <= index; seen.logged.pop_front())
            committedCommands_ += seen.logged.front() > committed_ ? 1 : 0;
        committed_ = std::max(committed_, index);
        for (; !seen.waiting.empty() && seen.waiting.front().index <= index; seen.waiting.pop_front())
            latencies_.add(now - seen.waiting.front().since);
    }

    const ProgramInstance& servers_;
    std::vector<ServerState> serverStates_;      // by member
    std::set<std::uint32_t> campaigns_;          // terms in which somebody stood for election
    std::set<std::uint32_t> winnableCampaigns_;  // campaigns with a majority of voters up
    std::uint64_t won_ = 0;                      // winnable campaigns that were won
    std::uint64_t up_ = 0, voters_ = 0;          // sets of members
    std::uint64_t successions_ = 0, messages_ = 0;
    std::uint64_t committed_ = 0, committedCommands_ = 0;  // the highest index; the entries up to it other than no-ops
    std::uint32_t term_ = 0, leader_ = 0;                  // the newest term that had a leader, and that leader
    bool led_ = false;
    bool winnable_ = false;      // a majority has been up since the leader was lost
    Time since_ = Time::zero();  // when the cluster lost its leader
    Time leaderless_ = Time::zero(), succeeding_ = Time::zero();
    Latencies latencies_;
};

}  // namespace

std::unique_ptr<FigureFold> makeServerFigures(const Population&, const ProgramInstance& servers) {
    return std::make_unique<ServerFigures>(servers);
}

}  // namespace loom::raft
