// The rules find what is wrong with wrong servers, and nothing with right ones.
#include <gtest/gtest.h>

#include <map>

#include "core/features/programs/protocols/raft_judge/raft_judge.h"
#include "core/scenario/scenario.h"
#include "tests/core/features/programs/protocols/raft_judge/small_raft.h"

namespace loom::raft::test {
namespace {

ScenarioPtr fiveServers() {
    return *resolveScenario(*parseScenario(
        R"({"clusterloom": 1, "platform": "star[nodes=5]", "until": 10, "programs": [{"name": "log", "run": "raft"}]})",
        "five.json"));
}

struct Found {
    std::map<std::string, int> rules;  // plans by the first rule that each broke
    int plans = 0;
    std::string text;  // of the first
    std::uint32_t committed = 0;
};

Found searchPlans(Fault fault, std::uint64_t plans) {
    static const ScenarioPtr scenario = fiveServers();
    static const MessageLog log;
    Found found;
    for (std::uint64_t seed = 0; seed < plans; ++seed) {
        const std::unique_ptr<RuleFold> rules = makeServerRules(*scenario->population, scenario->population->programs[0], log);
        std::size_t records = 0;
        SmallRaft servers(seed, fault, [&](const Record& record) {
            if (record.kind == RecordKind::valueSet) found.committed = std::max(found.committed, record.a);
            rules->read(records++, record);
        });
        for (int i = 0; i < 1500 && rules->breaches.empty(); ++i) servers.step();
        if (rules->breaches.empty()) continue;
        ++found.plans;
        ++found.rules[rules->breaches[0].rule];
        if (found.text.empty()) found.text = rules->breaches[0].text;
    }
    for (const auto& [rule, count] : found.rules) testing::Test::RecordProperty(rule, count);
    return found;
}

TEST(RaftRules, HoldForRightServers) {
    const Found found = searchPlans(Fault::none, 1000);
    EXPECT_EQ(found.text, "");
    EXPECT_GT(found.committed, 10U);
}

TEST(RaftRules, CatchServersThatCommitOldTermsByCounting) { EXPECT_GT(searchPlans(Fault::commitsOldTerms, 1000).plans, 0); }

TEST(RaftRules, CatchServersThatForgetTheirVote) {
    const Found found = searchPlans(Fault::forgetsVote, 1000);
    EXPECT_GT(found.rules.contains("election safety"), 0U);
}

TEST(RaftRules, CatchServersThatAnswerBeforeTheirDiskHasTheEntry) {
    EXPECT_GT(searchPlans(Fault::answersTooSoon, 1000).plans, 0);
}

TEST(RaftRules, CatchServersThatVoteForAnyLog) {
    const Found found = searchPlans(Fault::votesForAnyLog, 1000);
    EXPECT_TRUE(found.rules.contains("leader completeness"));
}

// What three servers record, by hand.
class Story {
public:
    Story() : rules_(makeServerRules(*scenario_->population, scenario_->population->programs[0], log_)) {
        for (std::uint32_t i = 0; i < 3; ++i) read(RecordKind::processUp, i, i, 0);
    }
    Story& enter(std::uint32_t server, State state, std::uint32_t term) {
        return read(RecordKind::stateEntered, server, state, term);
    }
    Story& item(std::uint32_t server, std::uint32_t index, std::uint32_t term, std::uint32_t command) {
        return read(RecordKind::itemSet, server, index, term, terms).read(RecordKind::itemSet, server, index, command, commands);
    }
    Story& set(std::uint32_t server, Value value, std::uint32_t to) { return read(RecordKind::valueSet, server, to, 0, value); }
    [[nodiscard]] std::string text() const {
        std::string all;
        for (const RuleBreach& each : rules_->breaches) all += each.rule + ": " + each.text + "\n";
        return all;
    }

private:
    Story& read(RecordKind kind, std::uint32_t server, std::uint32_t a, std::uint32_t b, std::uint16_t extra = 0) {
        rules_->read(records_++, Record{Time::zero(), kind, 0, extra, server, a, b});
        return *this;
    }

    ScenarioPtr scenario_ = fiveServers();
    MessageLog log_;
    std::unique_ptr<RuleFold> rules_;
    std::size_t records_ = 0;
};

TEST(RaftRules, SayWhichOfTheFiveIsBroken) {
    EXPECT_EQ(Story().enter(0, leader, 2).enter(1, leader, 2).text(),
              "election safety: log.n1 leads in term 2, in which log.n0 led\n");
    EXPECT_EQ(Story().enter(0, leader, 1).item(0, 1, 1, 7).item(0, 1, 1, 7).text(),
              "leader append-only: log.n0 replaces entry 1 while it leads\n");
    EXPECT_EQ(Story().item(0, 1, 1, 7).item(1, 1, 1, 8).text(),
              "log matching: log.n1 has another command as entry 1 of term 1 than was recorded before\n");
    EXPECT_EQ(Story().item(0, 1, 1, 7).item(0, 2, 3, 9).item(1, 1, 2, 8).item(1, 2, 3, 9).text(),
              "log matching: log.n1 has another entry before entry 2 of term 3 than was recorded before\n");
    EXPECT_EQ(Story().enter(0, leader, 1).item(0, 1, 1, 7).set(0, commit, 1).enter(1, leader, 2).text(),
              "leader completeness: log.n1 leads in term 2 without entry 1, which was committed before\n");
    EXPECT_EQ(Story().item(0, 1, 1, 7).set(0, commit, 1).item(1, 1, 2, 8).set(1, commit, 1).text(),
              "state machine safety: log.n1 has another entry 1 committed than was committed before\n");
    EXPECT_EQ(Story().set(0, commit, 1).text(),
              "state machine safety: log.n0 takes entry 1 for committed, which it does not have\n");
}

TEST(RaftRules, KnowSnapshotsAndLeadersOfThePast) {
    // The second server takes a snapshot in place of entries of its own that were never committed.
    EXPECT_EQ(Story()
                  .enter(0, leader, 2)
                  .item(0, 1, 2, 7)
                  .item(0, 2, 2, 8)
                  .item(0, 3, 2, 9)
                  .set(0, commit, 3)
                  .item(1, 1, 1, 4)
                  .item(1, 2, 1, 5)
                  .set(1, firstIndex, 4)
                  .item(1, 3, 2, 9)
                  .set(1, commit, 3)
                  .enter(1, leader, 3)
                  .text(),
              "");
    // Votes of term 1 came late: its leader need not have what was committed in term 2.
    EXPECT_EQ(Story().enter(0, leader, 2).item(0, 1, 2, 7).set(0, commit, 1).enter(1, leader, 1).text(), "");
}

// Numbers in a damaged file are any numbers.
TEST(RaftRules, ReadWhateverStandsInATrace) {
    RandomStream draw(1, Purpose::test, 4);
    const auto number = [&] {
        constexpr std::uint32_t kOdd[]{0, 1, 2, 3, 0x7FFFFFFF, 0xFFFFFFFE, 0xFFFFFFFF};
        return kOdd[draw.below(7)];
    };
    Story story;
    for (int i = 0; i < 100'000; ++i) {
        const auto server = static_cast<std::uint32_t>(draw.below(3));
        if (draw.below(3) == 0)
            story.enter(server, static_cast<State>(draw.below(5)), number());
        else if (draw.below(2) == 0)
            story.item(server, number(), number(), number());
        else
            story.set(server, static_cast<Value>(draw.below(3)), number());
    }
    EXPECT_NE(story.text(), "");
}

}  // namespace
}  // namespace loom::raft::test
