// Random plans of crashes, partitions, loss, repeated and overtaking messages, slow disks, snapshots and changing members: what
// Raft promises holds in all of them. LOOM_SWARM_FIRST draws other plans, LOOM_SWARM_COUNT more.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <sstream>

#include "core/features/programs/protocols/raft/membership.h"
#include "core/features/programs/protocols/raft/text.h"
#include "tests/core/features/programs/protocols/raft/stage.h"
#include "tests/support/environment.h"

namespace loom::raft::test {
namespace {

// Books over what servers record.
class Books {
public:
    explicit Books(std::uint32_t servers) : logs_(servers), terms_(servers), leads_(servers) {}

    void read(std::uint32_t server, const Request& request) {
        if (request.kind == Request::Kind::enter) {
            terms_[server] = request.value;
            leads_[server] = request.subject == leader;
            if (request.subject != leader) return;
            const auto [first, fresh] = leaders_.emplace(request.value, server);
            if (!fresh && first->second != server) fault("two leaders of term ", request.value);
            for (const auto& [index, entry] : committed_)
                if (entry.first < request.value && index >= firsts(server) && itemOf(server, index) != entry.first)
                    fault("a leader lacks committed entry ", index);
        } else if (request.kind == Request::Kind::setItem) {
            setItem(server, request);
        } else if (request.what == firstIndex) {
            first_[server] = request.value;
        } else if (request.what == commit) {
            for (std::uint64_t i = std::max(committedAt_[server] + 1, firsts(server)); i <= request.value; ++i) {
                const std::pair entry(logs_[server][i].first, logs_[server][i].second);
                const auto [known, fresh] = committed_.emplace(i, entry);
                if (!fresh && known->second != entry) fault("two entries committed at ", i);
            }
            committedAt_[server] = request.value;
        }
    }
    [[nodiscard]] const std::string& faults() const { return faults_; }
    [[nodiscard]] std::uint64_t committed() const { return committed_.empty() ? 0 : committed_.rbegin()->first; }
    // What all registers hold after the committed entries, without regard to commands sent twice.
    [[nodiscard]] std::uint64_t elections() const { return leaders_.size(); }

private:
    using Item = std::pair<std::uint32_t, std::uint32_t>;  // term, command

    std::uint64_t firsts(std::uint32_t server) { return std::max<std::uint64_t>(1, first_[server]); }
    std::uint32_t itemOf(std::uint32_t server, std::uint64_t index) {
        return index < logs_[server].size() ? logs_[server][index].first : 0;
    }
    void setItem(std::uint32_t server, const Request& request) {
        std::vector<Item>& log = logs_[server];
        const std::uint64_t index = request.subject;
        if (request.value == ProcessContext::kCut) {
            log.resize(std::min<std::size_t>(log.size(), index));
            return;
        }
        if (request.what == terms) {
            if (leads_[server] && index < log.size()) fault("a leader overwrites entry ", index);
            log.resize(index + 1);
            log[index].first = static_cast<std::uint32_t>(request.value);
            return;
        }
        log[index].second = static_cast<std::uint32_t>(request.value);
        const std::uint32_t before = index > firsts(server) ? log[index - 1].first : 0;
        const auto [known, fresh] = entries_.emplace(std::pair(index, log[index].first), std::pair(log[index].second, before));
        if (!fresh && (known->second.first != log[index].second ||
                       (before != 0 && known->second.second != 0 && known->second.second != before)))
            fault("two logs differ at ", index);
        if (before != 0) known->second.second = before;
    }
    void fault(const char* what, std::uint64_t where) {
        if (faults_.size() < 500) faults_ += what + std::to_string(where) + "; ";
    }

    std::vector<std::vector<Item>> logs_;
    std::vector<std::uint64_t> terms_;
    std::vector<bool> leads_;
    std::map<std::uint32_t, std::uint64_t> first_, committedAt_;
    std::map<std::uint64_t, std::uint32_t> leaders_;
    std::map<std::uint64_t, Item> committed_;
    std::map<std::pair<std::uint64_t, std::uint32_t>, std::pair<std::uint32_t, std::uint32_t>> entries_;
    std::string faults_;
};

// What clients saw: every read gives the value of a write that may have been the last one. All writes differ.
class Histories {
public:
    void sent(ProcessId client, Words words, Time now) {
        Operation& operation = operations_[{client.value, words[1], words[2]}];
        if (operation.command == 0) operation = {static_cast<std::uint32_t>(words[0]), now, Time::never(), 0};
    }
    void answered(ProcessId client, Words words, Time now) {
        Operation& operation = operations_[{client.value, words[1], words[2]}];
        if (!operation.end.isNever() || words[3] != Outcome::done) return;
        operation.end = now;
        operation.value = static_cast<std::uint32_t>(words[4]);
    }
    [[nodiscard]] std::string faults() const {
        std::string text;
        for (const auto& [readKey, read] : operations_) {
            if (kindOf(read.command) != CommandKind::read || read.end.isNever()) continue;
            const Operation* source = nullptr;
            for (const auto& [key, write] : operations_)
                if (write.command == writeCommand(registerOf(read.command), read.value)) source = &write;
            if (read.value != 0 && (source == nullptr || source->begin > read.end))
                text += "a read of a value nobody had written; ";
            for (const auto& [key, write] : operations_) {
                const bool other = kindOf(write.command) == CommandKind::write &&
                                   registerOf(write.command) == registerOf(read.command) && &write != source;
                if (other && write.end < read.begin && (source == nullptr || source->end < write.begin)) {
                    text += "a read of " + std::to_string(read.value) + " at " + std::to_string(read.begin.seconds()) +
                            " s after " + commandText(write.command) + "; ";
                    break;
                }
            }
        }
        return text;
    }

private:
    struct Operation {
        std::uint32_t command = 0;
        Time begin, end;
        std::uint32_t value = 0;
    };
    std::map<std::tuple<std::uint32_t, std::uint64_t, std::uint64_t>, Operation> operations_;
};

struct Outcomes {
    std::string faults;
    std::uint64_t committed = 0, elections = 0;
    // Every command was answered, or might not have been: a server follows the members it knows to be committed, as in etcd, and
    // who hears of the last change too late can be left without a majority.
    bool finished = false;
};

// One plan: trouble for 20 s, then peace.
Outcomes runPlan(std::uint64_t seed) {
    RandomStream draw(seed, Purpose::test, 1);
    Stage stage(seed);
    const auto servers = static_cast<std::uint32_t>(3 + draw.below(5));
    constexpr const char* kReads[]{"index", "lease"};
    constexpr const char* kPresets[]{"etcd", "hashicorp", "paper"};
    std::ostringstream spec;
    const std::uint64_t reads = draw.below(2);
    spec << "raft[preset=" << kPresets[draw.below(3)] << ",electionTimeout=150ms,heartbeat=40ms,sync=" << draw.below(30)
         << "ms,preVote=" << (draw.below(2) == 0 ? "true" : "false")
         << ",checkQuorum=" << (reads == 1 || draw.below(2) == 0 ? "true" : "false") << ",reads=" << kReads[reads]
         << ",inflight=" << 1 + draw.below(20) << ",appendSize=" << 100 * (1 + draw.below(20))
         << "B,snapshotEvery=" << (draw.below(2) == 0 ? 0 : 5 + draw.below(40)) << ",trailing=" << draw.below(10)
         << ",voters=" << 1 + draw.below(servers) << "]";
    stage.add("log", spec.str(), servers);
    stage.add("clients", "raft-client[to=log,count=60,window=2,reads=0.3,registers=2,every=200ms,timeout=400ms]", 3);

    const double loss = draw.uniform() * 0.3, jitter = draw.uniform() * 0.05;
    stage.repeated = draw.uniform() * 0.2;
    struct Cut {
        Time begin, end;
        std::uint64_t side;
    };
    std::vector<Cut> cuts;
    const Time peace = Time::fromSeconds(20);
    for (std::uint64_t i = draw.below(6); i > 0; --i) {
        const Time begin = Time::fromSeconds(draw.uniform(0, 18));
        cuts.push_back({begin, std::min(peace, begin + Time::fromSeconds(draw.uniform(0.1, 4))), draw.next()});
    }
    stage.way = [&](ProcessId from, ProcessId to, RandomStream& rng) {
        const double chance = rng.uniform(), more = rng.uniform();
        if (stage.now() < peace) {
            if (chance < loss) return Time::never();
            for (const Cut& cut : cuts)
                if (cut.begin <= stage.now() && stage.now() < cut.end && has(cut.side, from.value) != has(cut.side, to.value))
                    return Time::never();
        }
        return Time::fromSeconds(0.002 + more * jitter);
    };
    for (std::uint64_t i = draw.below(20); i > 0; --i)
        stage.crash(ProcessId(static_cast<std::uint32_t>(draw.below(servers))), Time::fromSeconds(draw.uniform(0, 19)),
                    Time::fromSeconds(draw.exponential(0.5) + 0.001));
    for (std::uint64_t i = draw.below(8); i > 0; --i) {  // the power fails everywhere at once
        const Time at = Time::fromSeconds(draw.uniform(0, 19));
        for (std::uint32_t server = 0; server < servers; ++server)
            stage.crash(ProcessId(server), at, Time::fromSeconds(draw.exponential(0.1) + 0.001));
    }
    const std::uint64_t changes = draw.below(8);
    for (std::uint64_t i = changes; i > 0; --i) {
        std::string change;
        for (std::uint64_t more = 1 + draw.below(2); more > 0; --more) {
            constexpr const char* kVerbs[]{"add n", "add n", "learner n", "remove n"};
            change += (change.empty() ? "" : ",") + std::string(kVerbs[draw.below(4)]) + std::to_string(draw.below(servers));
        }
        stage.input(ProcessId(static_cast<std::uint32_t>(draw.below(servers))), Time::fromSeconds(draw.uniform(0, 19)),
                    *readInput(change));
    }

    Books books(servers);
    Histories histories;
    stage.recorded = [&](ProcessId process, const Request& request) {
        if (process.value < servers) books.read(process.value, request);
    };
    stage.carried = [&](ProcessId from, ProcessId to, std::uint16_t kind, Words words, bool arrived) {
        if (kind == request && from.value >= servers && !arrived) histories.sent(from, words, stage.now());
        if (kind == answer && to.value >= servers && arrived) histories.answered(to, words, stage.now());
    };
    stage.begin();
    stage.run(Time::fromSeconds(80), [&] { return stage.now() > peace && stage.finished(); });
    return {books.faults() + histories.faults(), books.committed(), books.elections(), stage.finished() || changes > 0};
}

TEST(RaftSafety, HoldsInRandomPlans) {
    const std::uint64_t first = loom::test::numberFrom("LOOM_SWARM_FIRST", 0),
                        count = loom::test::numberFrom("LOOM_SWARM_COUNT", 100);
    std::uint64_t committed = 0, elections = 0, finished = 0;
    for (std::uint64_t seed = first; seed < first + count; ++seed) {
        const Outcomes run = runPlan(seed);
        EXPECT_EQ(run.faults, "") << "plan " << seed;
        EXPECT_TRUE(run.finished) << "plan " << seed << " left clients without answers";
        committed += run.committed;
        elections += run.elections;
        finished += run.finished ? 1 : 0;
        if (HasFailure()) break;
    }
    EXPECT_GT(committed, 50 * finished);
    EXPECT_GT(elections, finished);
}

}  // namespace
}  // namespace loom::raft::test
