// What the checker says of attempts of several parts, of several attempts of one task, of terms of tasks and of what processes
// compute: for each rule a trace that breaks it and no other, and traces that keep them all.
#include "core/features/checker/checker.h"

#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/support/trace_text.h"

namespace loom {
namespace {

const char* const kPartsWorld = R"(
    node P1 cores=4 memory=10 gpu=2 ; node P2 cores=4 memory=10 gpu=1 ; node P3 cores=2 ; node P4 cores=2
    task wide 4 cores=2 parts=3 ; task heavy 4 parts=3 memory=6 ; task gpus 4 parts=3 accelerator=gpu
    task whole 4 parts=2 whole=1 ; task one 4 cores=2 ; task t1 4 ; task t2 4 ; task t3 4 memory=6
    task a1 4 apart=x ; task a2 4 apart=x ; task g1 4 together=g ; task g2 4 together=g ; task saves 10 save=2
    file out 1 t1 -> t2
    process p P1
)";

struct PartsCase {
    const char* name;
    const char* rule;  // "" for a sound trace
    std::string trace;
};
void PrintTo(const PartsCase& c, std::ostream* out) { *out << c.name; }
std::string partsCaseName(const testing::TestParamInfo<PartsCase>& entry) { return entry.param.name; }

class CheckerOfAttempts : public testing::TestWithParam<PartsCase> {};

TEST_P(CheckerOfAttempts, Trace) {
    const loom::Run run = test::runFromText(kPartsWorld, GetParam().trace);
    const std::vector<Violation> violations = checkTrace(run);
    std::string all;
    for (const Violation& v : violations) all += "#" + std::to_string(v.record) + " " + v.rule + ": " + v.text + "\n";
    if (*GetParam().rule == '\0') {
        EXPECT_TRUE(violations.empty()) << all;
        return;
    }
    ASSERT_EQ(violations.size(), 1u) << all;
    EXPECT_EQ(violations[0].rule, GetParam().rule) << all;
    EXPECT_LT(violations[0].record, run.trace->size());
}

// Two parts on P1 and one on P3.
const std::string kWide = "0 place wide P1 ; 0 hold wide P1:0 #4 ; 0 hold wide P3:0 #2 ; 0 begin wide P1:0 ;";

const std::vector<PartsCase> kSoundAttempts{
    {"severalNodes", "", kWide + "4 end wide P1:0 ; 4 begin t1 P3:0 ; 4 begin one P1:2"},
    {"lanesThatAreNoNeighbours", "",
     "0 begin t1 P1:1 ; 0 hold one P1:0 #1 ; 0 hold one P1:2 #1 ; 0 begin one P1:0 ; 1 begin t3 P1:3 ; 4 end one P1:0 ; 4 end t1 "
     "P1:1"},
    {"failsWithAFurtherNode", "", kWide + "2 down P3 ; 2 fail wide P1:0 ; 2 retry wide crashed ; 2 begin one P1:0"},
    {"failsBeforeItsFurtherNode", "", kWide + "2 fail wide P1:0 ; 2 down P3 ; 2 begin one P1:0"},
    {"wholeNodes", "", "0 hold whole P3:0 #2 ; 0 hold whole P4:0 #2 ; 0 begin whole P3:0 ; 4 end whole P3:0 ; 4 begin one P4:0"},
    {"memoryOfEveryPart", "", "0 hold heavy P1:0 #1 ; 0 hold heavy P2:0 #1 ; 0 hold heavy P3:0 #1 ; 0 begin heavy P1:0"},
    {"devicesOfEveryPart", "", "0 hold gpus P1:0 #2 ; 0 hold gpus P2:0 #1 ; 0 begin gpus P1:0"},
    {"aSecondAttemptWins", "", "0 begin t1 P1:0 ; 3 begin t1 P2:1 #1 ; 5 end t1 P2:1 #1 ; 5 stop t1 P1:0 ; 5 begin t2 P2:1"},
    {"theFirstAttemptWins", "", "0 begin t1 P1:0 ; 2 begin t1 P2:1 #1 ; 4 end t1 P1:0 ; 4 stop t1 P2:1 #1 ; 4 begin t2 P1:0"},
    {"theFirstFailsAndTheSecondGoesOn", "",
     "0 begin t1 P1:0 ; 1 begin t1 P2:0 #1 ; 2 down P1 ; 2 fail t1 P1:0 ; 5 end t1 P2:0 #1 ; 5 begin t2 P2:0"},
    {"aSecondAttemptOfAWideTask", "",
     kWide + "1 hold wide P2:0 #4 ; 1 hold wide P4:0 #2 ; 1 begin wide P2:0 #1 ; 4 end wide P1:0 ; 4 stop wide P2:0 #1 ; 4 begin "
             "one P4:0"},
    {"apartOneAfterTheOther", "", "0 begin a1 P1:0 ; 0 begin a2 P2:0 ; 4 end a1 P1:0 ; 4 end a2 P2:0"},
    {"apartOnOneNodeInTurn", "", "0 begin a1 P1:0 ; 4 end a1 P1:0 ; 4 begin a2 P1:0"},
    {"together", "", "0 begin t1 P1:0 ; 3 begin g1 P1:1 ; 3 begin t3 P2:1 ; 3 begin g2 P2:0"},
    {"savesAndGoesOn", "",
     "0 begin saves P1:0 ; 2 save saves P1 0.2 ; 3 fail saves P1:0 ; 3 begin saves P2:0 #1 ; 11 end saves P2:0 #1"},
    {"readsItsState", "", "0 begin saves P1:0 ; 2 save saves P1 0.2 ; 3 begin saves P2:0 #1 ; 3 restore saves P2 0.2 #1"},
    {"aProcessComputes", "", "0 live p P1 ; 1 work p P1:0 #2 ; 3 rest p P1:0 #2 ; 3 begin one P1:0"},
    {"aProcessEndsWithItsNode", "", "0 live p P1 ; 1 work p P1:0 #2 ; 3 down P1 ; 3 rest p P1:0 #2"},
};
INSTANTIATE_TEST_SUITE_P(Sound, CheckerOfAttempts, testing::ValuesIn(kSoundAttempts), partsCaseName);

const std::vector<PartsCase> kUnsoundAttempts{
    {"aPartIsMissing", "parts", "0 hold wide P1:0 #2 ; 0 hold wide P3:0 #2 ; 0 begin wide P1:0"},
    {"halfAPart", "parts", "0 hold wide P1:0 #3 ; 0 hold wide P3:0 #2 ; 0 hold wide P4:0 #1 ; 0 begin wide P1:0"},
    {"beginsElsewhereThanItsParts", "parts", "0 hold wide P1:0 #4 ; 0 hold wide P3:0 #2 ; 0 begin wide P1:1"},
    {"partsWithoutABegin", "parts", "0 hold wide P1:0 #4 ; 1 begin t1 P2:0"},
    {"aLaneOfAFurtherPartIsTaken", "slots", "0 begin t1 P3:1 ;" + kWide},
    {"aLaneIsTakenFromAFurtherPart", "lanes",
     "0 hold wide P3:0 #2 ; 0 hold wide P1:0 #2 ; 0 hold wide P2:0 #2 ; 0 begin wide P3:0 ; 1 begin t1 P2:1"},
    {"moreLanesThanAFurtherNodeHas", "slots", "0 hold wide P1:0 #2 ; 0 hold wide P3:0 #4 ; 0 begin wide P1:0"},
    {"aFurtherNodeIsDown", "dead node", "0 down P3 ;" + kWide},
    {"runsOnWithoutAFurtherNode", "dead node", kWide + "1 down P3 ; 4 end wide P1:0"},
    {"neverEndsWithoutAFurtherNode", "dead node", kWide + "1 down P3 ; 5 begin t1 P1:0"},
    {"memoryOfOneNodeIsShort", "memory", "0 hold heavy P1:0 #2 ; 0 hold heavy P3:0 #1 ; 0 begin heavy P1:0"},
    {"memoryBesideAFurtherPart", "memory", "0 hold heavy P3:0 #2 ; 0 hold heavy P2:0 #1 ; 0 begin heavy P3:0 ; 1 begin t3 P2:1"},
    {"devicesOfOneNodeAreShort", "accelerator", "0 hold gpus P1:0 #1 ; 0 hold gpus P2:0 #2 ; 0 begin gpus P1:0"},
    {"notTheWholeNode", "parts", "0 hold whole P3:0 #1 ; 0 hold whole P4:0 #2 ; 0 begin whole P3:0"},
    {"notAloneOnAWholeNode", "slots", "0 hold whole P3:0 #2 ; 0 hold whole P4:0 #2 ; 0 begin whole P3:0 ; 1 begin t1 P4:1"},
    {"aSecondAttemptOnTheSameNode", "attempt", "0 begin t1 P1:0 ; 2 begin t1 P1:1 #1"},
    {"aSecondAttemptWithTheWrongNumber", "attempt", "0 begin t1 P1:0 ; 2 begin t1 P2:0 #2"},
    {"aSecondAttemptAfterTheFirstCommitted", "attempt", "0 begin t1 P1:0 ; 4 end t1 P1:0 ; 4 begin t1 P2:0 #1"},
    {"stoppedWithoutAWinner", "attempt", "0 begin t1 P1:0 ; 1 begin t1 P2:0 #1 ; 3 stop t1 P2:0 #1 ; 4 end t1 P1:0"},
    {"stoppedLate", "attempt", "0 begin t1 P1:0 ; 1 begin t1 P2:0 #1 ; 4 end t1 P1:0 ; 5 begin t3 P3:0"},
    {"theOtherFailsLater", "attempt", "0 begin t1 P1:0 ; 1 begin t1 P2:0 #1 ; 4 end t1 P1:0 ; 5 fail t1 P2:0 #1"},
    {"bothCommit", "attempt", "0 begin t1 P1:0 ; 0 begin t1 P2:0 #1 ; 4 end t1 P1:0 ; 4 end t1 P2:0 #1"},
    {"stopsWhatHasNotBegun", "attempt", "0 begin t1 P1:0 ; 4 end t1 P1:0 ; 4 stop t1 P2:0 #1"},
    {"outputsAreWhereTheWinnerRan", "inputs",
     "0 begin t1 P1:0 ; 0 begin t1 P2:0 #1 ; 4 end t1 P1:0 ; 4 stop t1 P2:0 #1 ; 4 begin t2 P2:0"},
    {"apartOnOneNode", "apart", "0 begin a1 P1:0 ; 1 begin a2 P1:1"},
    {"togetherButLate", "together", "0 begin g1 P1:0 ; 1 begin g2 P2:0"},
    {"togetherButAlone", "together", "0 begin g1 P1:0"},
    {"savesWhatDoesNotRun", "saved", "0 save saves P1 0.2"},
    {"savesMoreThanThereIs", "saved", "0 begin saves P1:0 ; 2 save saves P1 1.5"},
    {"readsAStateItNeverSaved", "saved",
     "0 begin saves P1:0 ; 2 save saves P1 0.2 ; 3 begin saves P2:0 #1 ; 3 restore saves P2 0.4 #1"},
    {"runsOnWithoutItsGang", "together", "0 begin g1 P1:0 ; 0 begin g2 P2:0 ; 1 fail g1 P1:0"},
    {"beginsAgainWithoutItsGang", "together",
     "0 begin g1 P1:0 ; 0 begin g2 P2:0 ; 1 fail g1 P1:0 ; 1 fail g2 P2:0 ; 1 begin g1 P3:0 #1"},
    {"aProcessTakesABusyCore", "lanes", "0 live p P1 ; 0 begin t1 P1:1 ; 1 work p P1:0 #2"},
    {"aTaskTakesTheCoreOfAProcess", "lanes", "0 live p P1 ; 0 work p P1:0 #2 ; 1 begin t1 P1:1"},
    {"aProcessComputesElsewhere", "process", "0 live p P1 ; 1 work p P2:0 #1"},
    {"aProcessComputesBeforeItLives", "process", "1 work p P1:0 #1"},
    {"aProcessEndsComputingWithoutHavingBegun", "work", "0 live p P1 ; 1 rest p P1:0 #1"},
    {"aProcessBeginsToComputeTwice", "work", "0 live p P1 ; 1 work p P1:0 #1 ; 2 work p P1:0 #1"},
};
INSTANTIATE_TEST_SUITE_P(Unsound, CheckerOfAttempts, testing::ValuesIn(kUnsoundAttempts), partsCaseName);

std::vector<std::string> brokenRules(const loom::Run& run) {
    std::vector<std::string> rules;
    for (const Violation& violation : checkTrace(run)) rules.push_back(violation.rule);
    return rules;
}

TEST(CheckerBounds, CountAllPartsAndForgiveNothing) {
    // 6 cores for 4 s: 3 s on 8 cores, and the path is 4 s.
    const char* const world = "node P1 cores=4 ; node P3 cores=4 ; task wide 4 cores=2 parts=3";
    const std::string begins = "0 hold wide P1:0 #4 ; 0 hold wide P3:0 #2 ; 0 begin wide P1:0 ;";
    EXPECT_THAT(brokenRules(test::runFromText(world, begins + "4 end wide P1:0 ; 4 over finished")), testing::IsEmpty());
    EXPECT_THAT(brokenRules(test::runFromText(world, begins + "3 end wide P1:0 ; 3 over finished")),
                testing::ElementsAre("bound"));
    const char* const two = "node P1 cores=4 ; node P3 cores=2 ; task w1 4 cores=2 parts=3 ; task w2 4 cores=2 parts=3";
    const std::string both =
        "0 hold w1 P1:0 #4 ; 0 hold w1 P3:0 #2 ; 0 begin w1 P1:0 ; 3 end w1 P1:0 ; 3 hold w2 P1:0 #4 ; 3 hold w2 P3:0 #2 ; 3 "
        "begin w2 P1:0 ;";
    EXPECT_THAT(brokenRules(test::runFromText(two, both + "7 end w2 P1:0 ; 7 over finished")), testing::ElementsAre("bound"));
}

TEST(CheckerBounds, ASavedStateSparesWorkButNotTime) {
    const char* const world = "node P1 ; node P2 ; task saves 10 save=2";
    const std::string fails = "0 begin saves P1:0 ; 4 save saves P1 0.4 ; 5 fail saves P1:0 ; 5 begin saves P2:0 #1 ;";
    EXPECT_THAT(brokenRules(test::runFromText(world, fails + "11 end saves P2:0 #1 ; 11 over finished")), testing::IsEmpty());
    EXPECT_THAT(brokenRules(test::runFromText(world, fails + "9 end saves P2:0 #1 ; 9 over finished")),
                testing::ElementsAre("bound"));
}

TEST(CheckerBounds, ASecondAttemptShortensNothing) {
    const char* const world = "node P1 speed=1 ; node P2 speed=2 ; task t1 8";
    const std::string twice = "0 begin t1 P1:0 ; 1 begin t1 P2:0 #1 ;";
    EXPECT_THAT(brokenRules(test::runFromText(world, twice + "5 end t1 P2:0 #1 ; 5 stop t1 P1:0 ; 5 over finished")),
                testing::IsEmpty());
    EXPECT_THAT(brokenRules(test::runFromText(world, twice + "3 end t1 P2:0 #1 ; 3 stop t1 P1:0 ; 3 over finished")),
                testing::ElementsAre("bound"));
}

}  // namespace
}  // namespace loom
