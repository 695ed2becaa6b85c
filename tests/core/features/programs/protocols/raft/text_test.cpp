#include "core/features/programs/protocols/raft/text.h"

#include <gtest/gtest.h>

#include "core/features/programs/protocols/raft/words.h"
#include "core/model/process/program.h"

namespace loom::raft::test {
namespace {

std::string readBack(const std::string& text) {
    const Result<std::vector<std::uint64_t>> words = readInput(text);
    return words ? messageText(kInput, *words) : words.error().text();
}

TEST(RaftText, ReadsWhatPeopleAskFor) {
    EXPECT_EQ(readBack("x=7"), "x=7");
    EXPECT_EQ(readBack(" X = 7 "), "x=7");
    EXPECT_EQ(readBack("4711"), "x=4711");
    EXPECT_EQ(readBack("b"), "read b");
    EXPECT_EQ(readBack("read b"), "read b");
    EXPECT_EQ(readBack("add n5"), "add n5");
    EXPECT_EQ(readBack("remove 2"), "remove n2");
    EXPECT_EQ(readBack("add n5, Remove n2,learner n1"), "add n5, remove n2, learner n1");
}

TEST(RaftText, RefusesWhatIsNoCommandAndSaysWhy) {
    EXPECT_EQ(readBack("x=y"), "expected a register from a to z and a whole number up to 16777215, as x=7, not 'x=y'");
    EXPECT_EQ(readBack("x=16777216"),
              "expected a register from a to z and a whole number up to 16777215, as x=7, not 'x=16777216'");
    EXPECT_EQ(readBack("99999999999"),
              "expected a register from a to z and a whole number up to 16777215, as x=7, not '99999999999'");
    EXPECT_EQ(readBack("add n64"), "expected a server's number from 0 to 63, as n5, not 'n64'");
    EXPECT_EQ(readBack("add n"), "expected a server's number from 0 to 63, as n5, not 'n'");
    EXPECT_EQ(readBack("add 1,add 2,add 3,add 4"), "at most 3 changes at once");
    for (const char* text : {"", " ", "hello", "add", "add n1 n2", "add n1,", ",", "none n1"})
        EXPECT_TRUE(readBack(text).starts_with("expected x=7, x, 7, or add, learner or remove and a server as n5, not '"))
            << text;
}

TEST(RaftText, TellsWhatMessagesCarry) {
    const std::uint64_t write = std::uint64_t{3} << 32 | writeCommand(23, 7), noOp = std::uint64_t{3} << 32;
    const auto tell = [](std::uint16_t kind, std::vector<std::uint64_t> words) { return messageText(kind, words); };
    EXPECT_EQ(tell(append, {3, 8, 2, 7}), "term 3, after 8: nothing new; committed 7");
    EXPECT_EQ(tell(append, {3, 8, 2, 7, noOp, 0, write, 0}), "term 3, after 8: no-op, x=7; committed 7");
    EXPECT_EQ(tell(append, {3, 8, 2, 7, noOp, 0, write, 0, write, 0, write, 0, write, 0}),
              "term 3, after 8: no-op, x=7, x=7 and 2 more; committed 7");
    EXPECT_EQ(tell(appended, {3, 8}), "term 3, has all up to 8");
    EXPECT_EQ(tell(appended, {3, 8, 1, 5, 2}), "term 3, lacks 8, try 5");
    EXPECT_EQ(tell(requestVote, {3, 8, 2}), "term 3, log ends at 8 of term 2");
    EXPECT_EQ(tell(voted, {3, 0}), "term 3, yes");
    EXPECT_EQ(tell(preVoted, {3, 1}), "term 3, no");
    EXPECT_EQ(tell(request, {readCommand(23), 0, 1}), "read x");
    EXPECT_EQ(tell(answer, {readCommand(23), 0, 1, done, 7, 1}), "x is 7");
    EXPECT_EQ(tell(answer, {writeCommand(23, 7), 0, 1, done, 0, 1}), "x=7 done");
    EXPECT_EQ(tell(answer, {writeCommand(23, 7), 0, 1, notLeader, 0, 3}), "ask n2");
    EXPECT_EQ(tell(answer, {writeCommand(23, 7), 0, 1, notLeader, 0, 0}), "no leader known");
    EXPECT_EQ(tell(append, {3}), "");
    EXPECT_EQ(tell(99, {3}), "");
}

}  // namespace
}  // namespace loom::raft::test
