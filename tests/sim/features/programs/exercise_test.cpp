// Exercises against the solutions of the papers and textbooks that they come from.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <numeric>

#include "core/base/rng.h"
#include "sim/features/programs/exercise_solution.h"

namespace loom {
namespace exercise_test {

using testing::ElementsAre;
using testing::HasSubstr;

ExerciseSolution solved(const std::string& text) { return solveExercise(text, {}); }

std::string mistakeOf(const std::string& text) {
    const std::optional<ExerciseMistake> mistake = solved(text).exercise.mistake;
    return mistake ? std::to_string(mistake->line) + ": " + mistake->why.english() : "";
}

std::string answerOf(const std::string& text) { return mistakeOf(text) + solved(text).conclusion.answer.english(); }

std::string exampleText(const std::string& name) { return std::string(embeddedText(exerciseFiles(), name + ".exercise")); }

std::vector<std::string> columnOf(const ExerciseSolution& solution, std::size_t column) {
    std::vector<std::string> cells;
    for (const auto& row : solution.conclusion.table.texts(SIZE_MAX, {})) cells.push_back(row[column]);
    cells.erase(cells.begin());
    return cells;
}

std::string lastState(const ExerciseSolution& solution, std::size_t process, const std::string& name) {
    const OrderedRun run = solution.diagram();
    for (const StateLine& line : run.lastOf(ProcessId(process))->state)
        if (line.name == name) return line.value;
    return {};
}

TEST(Exercise, EveryExampleHasASolutionAndAQuestion) {
    EXPECT_GE(exerciseFiles().size(), 9U);
    for (const EmbeddedFile& file : exerciseFiles()) {
        EXPECT_EQ(mistakeOf(std::string(file.text)), "") << file.name;
        EXPECT_FALSE(solved(std::string(file.text)).exercise.questions.empty()) << file.name;
    }
}

TEST(Exercise, AProposerTakesOverWhatItHearsOf) {
    EXPECT_EQ(answerOf(exampleText("paxos")), "x is chosen, although Q wanted y: the promise of B tells Q about x.");
    const std::string start = "Paxos with A, B, C\nP proposes x with ballot 1 to A, B\naccept to B is late\n";
    EXPECT_EQ(answerOf(start), "No value is chosen.");
    EXPECT_EQ(answerOf(start + "Q proposes y with ballot 2 to B, C\nThe late message arrives"), "y is chosen.");
    EXPECT_THAT(answerOf("Paxos with A, B, C\nA has accepted x with ballot 1\nB has accepted z with ballot 2\nC proposes y with "
                         "ballot 3 to A, B"),
                HasSubstr("z is chosen"));
}

TEST(Exercise, ThePromiseWithTheHighestBallotDecides) {
    const ExerciseSolution solution = solved(
        "Paxos with A, B, C\nA has accepted x with ballot 10\nB has accepted x with ballot 2\nP proposes z with ballot 11 to A, "
        "B");
    EXPECT_THAT(solution.conclusion.answer.english(), HasSubstr("the promise of A tells"));
    EXPECT_EQ(solution.diagram().messages.at(solution.conclusion.keyMessage.value_or(0)).content.text(), "promise(11, 10: x)");
}

TEST(Exercise, ClocksStartAsStated) {
    EXPECT_EQ(answerOf("Lamport clocks with P, Q\nP has 5\nP sends m to Q"), "The clocks end as 6 at P and 7 at Q.");
    EXPECT_EQ(answerOf("Vector clocks with P, Q\nP has clock [2, 1]\nQ has clock (0,3)\nP sends m to Q"),
              "The clocks end as [3,1] at P and [3,4] at Q.");
}

TEST(Exercise, ALogAndATermMayStandInTwoLines) {
    for (const std::string lines : {"A has log 1 1\nA is in term 4", "A is in term 4\nA has log 1 1"}) {
        const ExerciseSolution solution = solved("Raft with A, B\n" + lines + "\nA times out");
        EXPECT_EQ(lastState(solution, 1, "log"), "1 1 5") << lines;
        std::string sent;
        for (const OrderedMessage& message : solution.diagram().messages) sent += message.content.text();
        EXPECT_THAT(sent, HasSubstr("term-1 entry, term-1 entry, no-op"));
    }
}

TEST(Exercise, ASolutionSaysWhatAPartitionLeavesOutOrAddsTo) {
    const auto detailOf = [](const std::string& lines) {
        return solved("Paxos with A, B, C\n" + lines).conclusion.detail.english();
    };
    EXPECT_THAT(detailOf("A, B | C\nP proposes x with ballot 1"), HasSubstr("line 2 does not name P,"));
    EXPECT_THAT(detailOf("A | B, C\nA, B | C"), HasSubstr("line 3 adds to the earlier one"));
    EXPECT_THAT(detailOf("A | B, C\nThe network heals\nC is cut off"), testing::Not(HasSubstr("partition")));
}

TEST(Exercise, WhatIsUnfinishedIsShownSo) {
    EXPECT_THAT(columnOf(solved("Snapshot with A, B\nA sends 10 to B\n10 is late\nB starts the snapshot"), 0),
                ElementsAre("B", "A"));
    EXPECT_EQ(lastState(solved("2PC with C, A\nC starts the transaction\nprepare is lost"), 0, ""), "waiting");
    EXPECT_EQ(lastState(solved("2PC with C, A\nC starts the transaction"), 0, ""), "idle");
}

TEST(Exercise, AnAcceptorWithoutADiskLetsTwoValuesBeChosen) {
    const std::string steps =
        " with A, B, C\nP proposes x with ballot 1 to A, B\nB crashes, then restarts\nQ proposes y with ballot 2 to B, C";
    EXPECT_THAT(answerOf("Paxos" + steps), HasSubstr("x is chosen"));
    EXPECT_THAT(answerOf("Paxos[bug=no-disk]" + steps), HasSubstr("Both x and y"));
}

TEST(Exercise, ClocksStampTheNamedEvents) {
    const ExerciseSolution vectors = solved(exampleText("vector-clocks"));
    EXPECT_THAT(columnOf(vectors, 0), ElementsAre("a", "b", "e", "c", "d", "f"));
    EXPECT_THAT(columnOf(vectors, 1), ElementsAre("[1,0,0]", "[2,0,0]", "[0,0,1]", "[2,1,0]", "[2,2,0]", "[2,2,2]"));
    EXPECT_EQ(columnOf(vectors, 2)[2], "a, b, c, d");
    EXPECT_THAT(columnOf(solved(exampleText("lamport-clocks")), 1), ElementsAre("1", "2", "3", "4", "5", "6"));
}

TEST(Exercise, ASnapshotCountsWhatIsInTransit) {
    EXPECT_EQ(answerOf(exampleText("snapshot")), "The snapshot finds all 180, of which 25 are in transit.");
    EXPECT_THAT(columnOf(solved(exampleText("snapshot")), 1), ElementsAre("60", "70", "25", "20", "5", "180"));
}

TEST(Exercise, DecimalAmountsAddUpExactly) {
    const ExerciseSolution solution =
        solved("Snapshot with A, B\nA has 0.3, B has 10.25\nA sends 0.1 to B\nA sends 0.2 to B\nA starts the snapshot");
    EXPECT_THAT(columnOf(solution, 1), ElementsAre("0", "10.55", "10.55"));
    EXPECT_THAT(solution.conclusion.detail.english(), testing::Not(HasSubstr("broken")));
}

TEST(Exercise, AnEntryProvesThatAMajorityHasReachedItsTerm) {
    const std::string script = "Raft with A, B, C\nA has log 1\nB has log 1 2 2 2\nA times out";
    EXPECT_EQ(answerOf(script), "A becomes the leader of term 3; it has the votes of A and C.");
    EXPECT_THAT(solved(script).conclusion.detail.english(), HasSubstr("A and C are assumed to start in term 2"));
    EXPECT_EQ(lastState(solved("Raft with A, B, C\nA has log 1\nB has log 1 2, C has log 1 2"), 0, ""), "follower, term 1");
}

TEST(Exercise, ACandidateHasOnlyTheVotesThatReachIt) {
    EXPECT_EQ(answerOf("Raft with A, B, C\nA times out\nvoted is lost"),
              "A does not become the leader of term 1; it has the vote of A. B and C also vote for A, but their replies do not "
              "arrive in time.");
}

TEST(Exercise, AnElectionBeginsAfterItsPreVote) {
    EXPECT_EQ(answerOf("Raft[preVote=true] with A, B\nA times out"),
              "A becomes the leader of term 1; it has the votes of A and B.");
}

TEST(Exercise, AFileOfEventsSaysWhyAFirstZeroFitsNoOrder) {
    EXPECT_THAT(solved(R"({"process":0,"type":"invoke","f":"write","value":1} {"process":0,"type":"ok","f":"write","value":1}
                          {"process":1,"type":"invoke","f":"read","value":null} {"process":1,"type":"ok","f":"read","value":0})")
                    .conclusion.detail.english(),
                HasSubstr("A read returns 0, which nobody writes."));
}

// Ongaro and Ousterhout 2014, figure 7: the leader of term 8 has the votes of all but (c) and (d), and repairs every log.
TEST(Exercise, RaftRepairsTheLogsOfItsPaper) {
    const std::string script =
        "Raft with L, Sa, Sb, Sc, Sd, Se, Sf\nL has log 1 1 1 4 4 5 5 6 6 6 in term 7\nSa has log 1 1 1 4 4 5 5 6 6\nSb has log "
        "1 1 1 4\n"
        "Sc has log 1 1 1 4 4 5 5 6 6 6 6\nSd has log 1 1 1 4 4 5 5 6 6 6 7 7\nSe has log 1 1 1 4 4 4 4\n"
        "Sf has log 1 1 1 2 2 2 3 3 3 3 3\nL times out";
    EXPECT_EQ(answerOf(script), "L becomes the leader of term 8; it has the votes of L, Sa, Sb, Se and Sf.");
    const ExerciseSolution solution = solved(script);
    for (std::size_t server = 0; server < 7; ++server)
        EXPECT_EQ(lastState(solution, server, "log"), "1 1 1 4 4 5 5 6 6 6 8") << server;
}

TEST(Exercise, TwoPhaseCommitBlocksUntilTheCoordinatorIsBack) {
    EXPECT_THAT(answerOf(exampleText("two-phase-commit")), HasSubstr("B is in doubt"));
    EXPECT_EQ(answerOf(exampleText("two-phase-commit") + "C restarts\nB times out"), "A, C and B commit.");
    EXPECT_EQ(answerOf("2PC with C, A, B\nB will vote no\nC starts the transaction"), "C, A and B abort.");
}

TEST(Exercise, AParticipantThatHasNotVotedAbortsAtItsTimeout) {
    const std::string start = "2PC with C, A, B\nC starts the transaction\nprepare from C to B is lost\n";
    const std::string answer = "B aborts. A is in doubt, and must wait for the coordinator. C has not decided.";
    EXPECT_EQ(answerOf(start + "B times out"), answer);
    EXPECT_EQ(answerOf(start + "B crashes, then restarts\nB times out"), answer);
    EXPECT_THAT(mistakeOf(start + "B times out\nB times out"), HasSubstr("5: B is not waiting"));
    EXPECT_THAT(mistakeOf("2PC with C, A\nC starts the transaction\nA times out"), HasSubstr("3: A is not waiting"));
}

// Stoica et al. 2003, figure 4.
TEST(Exercise, ChordFollowsTheFingersOfItsPaper) {
    const std::string script = "Chord with N1, N8, N14, N21, N32, N38, N42, N48, N51, N56\nN8 looks up 54";
    EXPECT_EQ(answerOf(script), "Key 54 belongs to N56; the lookup goes N8 → N42 → N51.");
    EXPECT_EQ(lastState(solved(script), 1, "fingers"), "[14,14,14,21,32,42]");
    EXPECT_EQ(answerOf("Chord with N2, N7, N13\nN7 crashes\nN2 looks up 12"),
              "The lookup of key 12 goes N2 → N7, and gets no answer.");
    EXPECT_EQ(answerOf(exampleText("bully")), "P3 is the coordinator for P1, P2 and P3.");
}

TEST(Exercise, AFirstNumberNamesTheBallotAndNotAValue) {
    EXPECT_EQ(answerOf("Paxos with A, B, C\nP proposes 2 with ballot 1\naccept is late\nQ proposes 1 with ballot 2\naccept is "
                       "late\naccept(1) arrives"),
              "No value is chosen.");
}

TEST(Exercise, AnImpossibleStepGetsItsLineAndReason) {
    const std::string paxos = "Paxos with A, B, C\nP proposes x with ballot 2 to A\n", bank = "Snapshot with A, B, C\n";
    for (const auto& [script, mistake] : std::initializer_list<std::pair<std::string, const char*>>{
             {paxos + "accept from P to A is lost", "3: no such message is sent"},
             {paxos + "Q proposes y with ballot 2", "3: the ballot 2 is used already"},
             {paxos + "prepare from P to A, B is lost", "3: no such message is sent"},
             {paxos + "prepare is lost\nprepare is late", "4: that message is lost"},
             {"Paxos with A, B\nA has accepted x with ballot 3\nA has promised 1", "3: this contradicts another line"},
             {paxos + "D crashes", "3: no process is called 'D'"},
             {paxos + "P crashes\nP proposes y with ballot 3", "4: P is down"},
             {paxos + "A has promised 3", "3: the starting state must stand before"},
             {paxos + "prepare is late\nprepare arrives\nprepare arrives", "5: that message has arrived already"},
             {paxos + "50 % of prepare messages are lost", "3: an exercise has no times and no chances"},
             {paxos + "Q proposes y with ballot 3. prepare is lost.", "3: write each sentence on a line"},
             {bank + "A has 100\nA has 30", "3: an earlier line already gives A"},
             {"Paxos with A, B\nA has promised 1\nA has promised 3", "3: an earlier line already gives A"},
             {"Raft with A, B\nA has log 1 2\nA has log 1", "3: an earlier line already gives A"},
             {"Raft with A, B\nA has log 1 in term 2\nA is in term 3", "3: an earlier line already gives A"},
             {"Raft with A, B\nA is in term 1\nA has log 2", "3: the terms of a log never fall"},
             {"Vector clocks with P, Q\nP has clock [1,0,0]", "2: '[1,0,0]' is no clock"},
             {"Vector clocks with P, Q\nP has clock [1,2]\nQ has clock [0,1]", "2: P counts more events of Q"},
             {bank + "A sends 101 to B", "2: A does not have that much"},
             {bank + "The channels are A->B\nB sends 1 to A", "3: there is no channel from B to A"},
             {bank + "A sends 1 to B\nA sends 2 to B\nB receives 2\nB receives 1", "4: that message cannot overtake"},
             {"Vector clocks with P, Q\nQ receives m1\nP sends m1 to Q", "2: no such message has been sent"},
             {"Bully with P1, P2\nP1 times out", "2: P1 is not waiting"},
             {"Raft with A, B\nA has log 2 1", "2: the terms of a log never fall"},
             {"Raft with A, B\nA has log 1 3\nB has log 2 3",
              "3: the algorithm cannot reach this starting state: B breaks the rule"},
             {"Paxos with A, B, C\nA has accepted x with ballot 2\nP proposes y with ballot 2 to B, C",
              "3: the ballot 2 is used already"},
             {"Paxos with A, B, C\nA has accepted x with ballot 1, B has accepted x with ballot 1\nC has accepted y with ballot "
              "2\nP proposes z with ballot 3",
              "3: the algorithm cannot reach this starting state: a majority accepts x with ballot 1"},
             {"Paxos with A, B, C\nA has accepted x with ballot 2\nP proposes y with ballot 1 to B, C",
              "3: the algorithm cannot reach"},
             {"Raft with A, B, C\nA has log 1 2\nB is in term 1, C is in term 1",
              "3: the algorithm cannot reach this starting state: A has an entry of term 2"},
             {"Raft with A, B, C\nA has log 1 1 in term 1\nB has log 1 2\nC has log 1\nA times out",
              "5: A would be a second leader of term 2"},
             {"Raft with A, B\nA gets command x=1", "2: A knows no leader"},
             {bank + "A starts the snapshot\nB starts the snapshot", "3: B has recorded its state already"},
             {bank + "A sends 15 to B\n15 is lost", "3: the algorithm assumes"},
             {"History\nA: W(x)1 from 0 to 3, R(x)1 from 2 to 4", "2: two operations of A overlap"}})
        EXPECT_THAT(mistakeOf(script), testing::StartsWith(mistake)) << script;
}

TEST(Exercise, TheLastStepCountsLikeAnyOther) {
    EXPECT_THAT(answerOf("Bully with P1, P2, P3\nP1 starts an election\nP2 crashes\nP3 crashes"),
                HasSubstr("coordinator for P1."));
    EXPECT_THAT(answerOf("Chord with N1, N4, N9, N14\nN1 looks up 12\nN1 looks up 12\nlookup is lost"),
                HasSubstr("gets no answer"));
}

TEST(Exercise, AQuestionHasNothingThatTheProgramComputes) {
    for (const char* name : {"bully", "chord", "raft", "two-phase-commit"})
        for (const OrderedMessage& message : solved(exampleText(name)).diagram().messages) EXPECT_FALSE(message.isGiven) << name;
    EXPECT_FALSE(solved(exampleText("chord")).diagram().events.front().isGiven);
    EXPECT_TRUE(solved(exampleText("raft")).diagram().events.front().isGiven);
}

TEST(Exercise, AHistoryIsJudgedByBothModels) {
    EXPECT_THAT(answerOf("History\nA: W(x)1 from 0 to 4\nB: R(x)0 from 1 to 2, R(x)1 from 3 to 5"), HasSubstr("is linearizable"));
    EXPECT_THAT(answerOf("History\nA: W(x)1 from 0 to 1\nB: R(x)0 from 2 to 3"), HasSubstr("but not linearizable"));
    EXPECT_THAT(answerOf("History\nA: W(x)1, R(y)0\nB: W(y)1, R(x)0"), HasSubstr("not sequentially consistent"));
}

bool explains(const std::vector<ClientOperation>& all, const std::vector<std::size_t>& order, ConsistencyModel model) {
    std::map<std::string, std::string> registers{{"0", "0"}, {"1", "0"}};
    for (std::size_t i = 0; i < order.size(); ++i) {
        const ClientOperation& own = all[order[i]];
        for (std::size_t k = 0; k < i; ++k)
            if (own.end < all[order[k]].call && (model == ConsistencyModel::linearizable || own.process == all[order[k]].process))
                return false;
        if (own.function == "write") registers[own.key] = own.argument;
        if (own.function == "read" && registers[own.key] != own.result) return false;
    }
    return order.size() == all.size();
}

TEST(Exercise, TheSearchForAnOrderAgreesWithTryingAllOrders) {
    std::size_t valid = 0;
    for (std::uint64_t seed = 0; seed < 300; ++seed) {
        RandomStream draw(seed, Purpose::search, 0);
        ClientHistory history{.initial = "0"};
        for (std::size_t i = 0; i < 6; ++i) {
            const std::string value = std::to_string(draw.below(2));
            const bool reads = draw.below(2) == 0;
            history.operations.push_back({.function = reads ? "read" : "write",
                                          .key = std::to_string(draw.below(2)),
                                          .argument = reads ? "null" : value,
                                          .result = reads ? value : "null",
                                          .type = ClientOperation::Type::ok,
                                          .process = std::to_string(i % 3),
                                          .call = 100 * i,
                                          .end = 100 * (i + draw.below(3)) + 1 + i});
        }
        for (const ConsistencyModel model : {ConsistencyModel::sequential, ConsistencyModel::linearizable}) {
            std::vector<std::size_t> order(6);
            std::iota(order.begin(), order.end(), 0);
            bool exists = false;
            do exists = explains(history.operations, order, model);
            while (!exists && std::ranges::next_permutation(order).found);
            const RegisterOrder found = findRegisterOrder(history, model);
            ASSERT_EQ(found.validity == Validity::valid, exists) << seed;
            EXPECT_TRUE(!exists || explains(history.operations, found.operations, model)) << seed;
            valid += exists ? 1 : 0;
        }
    }
    EXPECT_GT(valid, 100U);
    EXPECT_LT(valid, 500U);
}

}  // namespace exercise_test
}  // namespace loom
