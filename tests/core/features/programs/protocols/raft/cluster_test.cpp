// What a cluster of Raft servers does for its clients: times, snapshots, changing members, reads, and what cannot be asked for.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "core/features/programs/protocols/raft/membership.h"
#include "core/features/programs/protocols/raft/text.h"
#include "core/features/programs/protocols/raft_programs.h"
#include "core/model/laws/protocols.h"
#include "tests/core/features/programs/protocols/raft/stage.h"

namespace loom::raft::test {
namespace {

// What servers recorded last.
class Cluster : public testing::Test {
protected:
    void build(const std::string& servers, std::uint32_t count, const std::string& clients = "") {
        stage.add("log", servers, count);
        if (!clients.empty()) stage.add("client", clients, 1);
        stage.recorded = [this](ProcessId process, const Request& request) {
            if (request.kind == Request::Kind::set) values[{process.value, request.what}] = request.value;
            if (request.kind == Request::Kind::enter && process.value < stage.population().programs[0].count)
                states[process.value] = request.subject;
            if (request.kind == Request::Kind::enter && request.subject == leader &&
                process.value < stage.population().programs[0].count)
                ++elections;
        };
    }
    bool runUntil(
        double seconds, const std::function<bool()>& stop = [] { return false; }) {
        return stage.run(Time::fromSeconds(seconds), stop);
    }
    std::uint32_t leaderNow() {
        for (const auto& [server, state] : states)
            if (state == leader) return server;
        return 99;
    }
    void ask(std::uint32_t server, double at, const std::string& text) {
        stage.input(ProcessId(server), Time::fromSeconds(at), *readInput(text));
    }

    Stage stage{1};
    std::map<std::pair<std::uint32_t, std::uint16_t>, std::uint64_t> values;
    std::map<std::uint32_t, std::uint32_t> states;
    int elections = 0;
};

TEST_F(Cluster, CommitsAsFastAsTheFormulaSays) {
    build("raft[sync=10ms]", 5, "raft-client[to=log,count=50,every=100ms]");
    stage.way = [](ProcessId from, ProcessId to, RandomStream&) {
        return Time::fromSeconds(from.value < 5 && to.value < 5 ? 0.005 : 0);
    };
    Time asked;
    std::vector<double> times;
    stage.carried = [&](ProcessId, ProcessId, std::uint16_t kind, Words words, bool arrived) {
        if (kind == request && !arrived) asked = stage.now();
        if (kind == answer && arrived && words[3] == done) times.push_back((stage.now() - asked).seconds());
    };
    stage.begin();
    ASSERT_TRUE(runUntil(60, [&] { return stage.finished(); }));
    std::sort(times.begin(), times.end());
    EXPECT_NEAR(times[times.size() / 2], laws::raftCommit({0.01, 0.01, 0.01, 0.01}, 0.01), 1e-9);
}

TEST_F(Cluster, GivesAFollowerThatIsFarBehindASnapshot) {
    build("raft[snapshotEvery=50,trailing=5]", 3, "raft-client[to=log,count=400,every=10ms]");
    stage.crash(ProcessId(2), Time::fromSeconds(3), Time::fromSeconds(3));
    std::uint64_t snapshots = 0;
    stage.carried = [&](ProcessId, ProcessId to, std::uint16_t kind, Words, bool arrived) {
        snapshots += kind == snapshot && arrived && to == ProcessId(2) ? 1 : 0;
    };
    stage.begin();
    ASSERT_TRUE(runUntil(60, [&] { return stage.finished(); }));
    runUntil(stage.now().seconds() + 1);
    EXPECT_GE(snapshots, 1U);
    for (std::uint32_t i = 0; i < 3; ++i) {
        EXPECT_GE((values[{i, commit}]), 401U) << i;
        EXPECT_GT((values[{i, firstIndex}]), 300U) << i;
    }
}

TEST_F(Cluster, ServesPeopleWhereverTheyAsk) {
    build("raft[voters=3]", 5);
    for (std::uint32_t i = 0; i < 3; ++i) ask(i, 4 + i, "y=" + std::to_string(40 + i));
    ask(0, 0.001, "z=9");  // nobody leads yet: it waits
    for (std::uint32_t i = 0; i < 3; ++i) {
        ask(i, 8, "y");
        ask(i, 9 + i, "read z");
    }
    stage.begin();
    runUntil(8.5);
    for (std::uint32_t i = 0; i < 3; ++i) EXPECT_EQ((values[{i, lastRead}]), 42U) << i;
    runUntil(15);
    for (std::uint32_t i = 0; i < 3; ++i) EXPECT_EQ((values[{i, lastRead}]), 9U) << i;
}

TEST_F(Cluster, ChangesItsMembersWhileItWorks) {
    build("raft[voters=3]", 5, "raft-client[to=log,count=300,every=50ms]");
    ask(0, 4, "add n3");
    ask(0, 5, "learner n4");
    stage.begin();
    runUntil(7);
    for (std::uint32_t i = 0; i < 5; ++i) {
        EXPECT_EQ((values[{i, voters}]), 15U) << i;
        EXPECT_EQ((values[{i, learners}]), 16U) << i;
    }
    EXPECT_EQ(states[4], learner);
    // The leader goes, and the learner takes its place.
    const std::uint32_t old = leaderNow();
    ask(0, 8, "remove n" + std::to_string(old) + ", add n4");
    ASSERT_TRUE(runUntil(60, [&] { return stage.finished(); }));
    EXPECT_EQ((values[{leaderNow(), voters}]), 31U & ~only(old));
    EXPECT_EQ((values[{leaderNow(), outgoing}]), 0U);
    EXPECT_NE(leaderNow(), old);
    EXPECT_EQ(elections, 2);
}

TEST_F(Cluster, PreVoteKeepsAServerThatWasCutOffFromDisturbingTheOthers) {
    for (const bool polls : {false, true}) {
        stage = Stage(1);
        elections = 0;
        build(std::string("raft[preset=paper,preVote=") + (polls ? "true]" : "false]"), 5);
        std::uint32_t cutOff = 99;
        stage.way = [&](ProcessId from, ProcessId to, RandomStream&) {
            const bool cut = stage.now() > Time::fromSeconds(2) && stage.now() < Time::fromSeconds(5) &&
                             (from.value == cutOff || to.value == cutOff);
            return cut ? Time::never() : Time::fromSeconds(0.002);
        };
        stage.begin();
        runUntil(1.9);
        cutOff = (leaderNow() + 1) % 5;
        runUntil(8);
        EXPECT_EQ(elections, polls ? 1 : 2);
    }
}

// Reads of the state at hand are fast and may be old; the others are not (safety_test.cpp).
TEST_F(Cluster, LocalReadsMayBeOld) {
    build("raft[reads=local]", 3);
    std::uint32_t cutOff = 99;
    stage.way = [&](ProcessId from, ProcessId to, RandomStream&) {
        return from.value == cutOff || to.value == cutOff ? Time::never() : Time::fromSeconds(0.001);
    };
    ask(0, 4, "x=1");
    stage.begin();
    runUntil(5);
    cutOff = (leaderNow() + 1) % 3;
    ask(leaderNow(), 6, "x=2");
    for (std::uint32_t i = 0; i < 3; ++i) ask(i, 8, "x");
    runUntil(9);
    for (std::uint32_t i = 0; i < 3; ++i) EXPECT_EQ((values[{i, lastRead}]), i == cutOff ? 1U : 2U) << i;
}

// Whatever arrives, in whatever order: a server stands it. Small numbers come near to what members say.
TEST_F(Cluster, NonsenseDoesNotBreakAServer) {
    build("raft[preVote=false,snapshotEvery=3,trailing=1,inflight=2]", 3);
    RandomStream draw(7, Purpose::test, 0);
    const ProgramInstance& program = stage.population().programs[0];
    std::uint64_t led = 0;
    for (int life = 0; life < 1500; ++life) {
        const std::unique_ptr<Process> server = program.program->make(stage.population(), program, 0);
        StableStorage disk;
        WaitId lastWait = 0;
        Requests requests;
        std::vector<WaitId> waits;
        std::uint64_t term = 0;
        for (int i = 0; i < 200; ++i) {
            ProcessContext context(Time::fromSeconds(i), ProcessId(0), draw, disk, lastWait, requests);
            std::vector<std::uint64_t> words(draw.below(14));
            for (std::uint64_t& word : words) word = draw.below(50) == 0 ? draw.next() >> draw.below(64) : draw.below(4);
            if (draw.below(3) != 0 && !words.empty()) words[0] = term;
            if (draw.below(3) == 0 && words.size() > 4)
                words[4] = std::uint64_t{draw.below(4)} << 32 | draw.below(8) << 29 | draw.below(1 << 29);
            const std::uint64_t what = i == 0 ? 0 : 1 + draw.below(10);
            if (what == 0) server->start(context);
            if (what == 1) server->asked(words, context);
            if (what > 1 && what < 5 && !waits.empty())
                server->elapsed(waits[waits.size() - 1 - draw.below(std::min<std::size_t>(waits.size(), 4))], context);
            if (what >= 5)
                server->hear(
                    {ProcessId(static_cast<std::uint32_t>(draw.below(5))), static_cast<std::uint16_t>(draw.below(12)), words},
                    context);
            for (const Request& request : requests.list) {
                if (request.kind == Request::Kind::wait || request.kind == Request::Kind::save) waits.push_back(request.value);
                if (request.kind != Request::Kind::enter) continue;
                term = request.value;
                led += request.subject == leader ? 1 : 0;
            }
            requests.clear();
        }
    }
    EXPECT_GT(led, 100U);
}

std::string refusal(const std::string& servers, std::uint32_t count, const std::string& clients = "") {
    try {
        Stage stage(1);
        stage.add("log", servers, count);
        if (!clients.empty()) stage.add("client", clients, 1);
    } catch (const std::logic_error& error) {
        return error.what();
    }
    return "";
}

TEST(RaftParameters, RefuseWhatCannotWork) {
    EXPECT_EQ(refusal("raft", 65), "'log' has 65 servers; raft takes up to 64");
    EXPECT_EQ(refusal("raft[voters=4]", 3), "'log' has 3 servers, fewer than voters=4");
    EXPECT_EQ(refusal("raft[electionTimeoutMax=10ms]", 3), "'log': electionTimeoutMax is less than electionTimeout");
    EXPECT_EQ(refusal("raft[heartbeat=2s]", 3),
              "'log': heartbeat must be less than electionTimeout, or every follower stands for election");
    EXPECT_EQ(refusal("raft[heartbeat=0s]", 3), "'log': electionTimeout and heartbeat must be more than 0");
    EXPECT_EQ(refusal("raft[reads=lease,checkQuorum=false]", 3),
              "'log': reads=lease needs checkQuorum=true, so that nobody votes while a leader is heard");
    EXPECT_EQ(refusal("raft", 3, "raft-client[to=lag]"), "'client': to=lag names no raft program; there is log");
    EXPECT_EQ(refusal("raft", 3, "raft-client[to=client]"), "'client': to=client names no raft program; there is log");
    EXPECT_EQ(refusal("raft", 3, "raft-client[to=log]"), "");
}

}  // namespace
}  // namespace loom::raft::test
