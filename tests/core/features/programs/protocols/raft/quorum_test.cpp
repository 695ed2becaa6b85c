// Reference case RF-5: what a majority has reached and how it votes, by etcd's vectors.
#include <gtest/gtest.h>

#include <map>

#include "core/features/programs/protocols/raft/membership.h"
#include "tests/core/features/programs/protocols/raft/scripts.h"
#include "tests/support/shared_data.h"

namespace loom::raft::test {
namespace {

std::map<std::uint32_t, std::string> byVoter(const Step& step, const char* key) {
    const std::vector<std::string> voters = listOf(step.argument("cfg")), values = listOf(step.argument(key));
    std::map<std::uint32_t, std::string> all;
    for (std::size_t i = 0; i < voters.size(); ++i)
        all[static_cast<std::uint32_t>(std::stoul(voters[i]) % kMaxMembers)] = values.at(i);
    return all;
}

std::string answerTo(const Step& step) {
    const bool vote = step.words[0] == "vote";
    std::uint64_t voters = 0, granted = 0, refused = 0;
    std::map<std::uint32_t, std::uint64_t> reached;
    for (const auto& [voter, value] : byVoter(step, vote ? "votes" : "idx")) {
        voters |= only(voter);
        if (value == "y") granted |= only(voter);
        if (value == "n") refused |= only(voter);
        reached[voter] = vote || value == "_" ? 0 : std::stoull(value);
    }
    if (vote) {
        constexpr const char* kWords[]{"VotePending", "VoteWon", "VoteLost"};
        return kWords[static_cast<std::size_t>(countVotes(voters, granted, refused))];
    }
    if (voters == 0) return "<empty majority quorum>∞";
    return std::to_string(reachedByMajority(voters, [&](std::uint32_t voter) { return reached[voter]; }));
}

TEST(RaftQuorum, AgreesWithAllVectorsOfEtcd) {
    LOOM_NEEDS_SHARED("cases/raft/etcd");
    std::size_t vectors = 0;
    for (const char* name : {"quorum_majority_commit.txt", "quorum_majority_vote.txt"}) {
        for (const Step& step : readScript(loom::test::sharedFolder() / "cases/raft/etcd" / name)) {
            ++vectors;
            EXPECT_EQ(answerTo(step), step.expected.back()) << name << ":" << step.line;
        }
    }
    EXPECT_EQ(vectors, 38U);
}

TEST(RaftQuorum, AnEmptySetHasReachedEverything) {
    EXPECT_EQ(reachedByMajority(0, [](std::uint32_t) { return std::uint64_t{0}; }), ~std::uint64_t{0});
    EXPECT_EQ(countVotes(0, 0, 0), Ballot::won);
}

}  // namespace
}  // namespace loom::raft::test
