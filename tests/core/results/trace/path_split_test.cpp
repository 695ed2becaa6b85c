#include "core/results/trace/path_split.h"

#include <gtest/gtest.h>

#include "tests/support/trace_text.h"

namespace loom {
namespace {

using SplitSeconds = std::vector<double>;  // computing, moving, waiting, recovering, wasted

SplitSeconds splitSecondsOf(const std::string& trace, const std::string& more = "") {
    const std::string world = "node P1 ; node P2 ; task t1 4 ; task t2 6 ; file a 2 t1 -> t2" + more;
    const PathSplit split = pathSplitOf(test::runFromText(world, trace));
    SplitSeconds seconds;
    for (const PathPart part : kPathParts) seconds.push_back(split[part].seconds());
    return seconds;
}

TEST(PathSplit, TellsMovingFromWaiting) {
    EXPECT_EQ(
        splitSecondsOf("1 begin t1 P1:0 ; 5 end t1 P1:0 ; 6 send a P1 P2 ; 8 arrive a P1 P2 ; 8 begin t2 P2:0 ; 14 end t2 P2:0"),
        (SplitSeconds{10, 2, 2, 0, 0}));
}

TEST(PathSplit, AnOldResultThatIsFetchedLateLeadsToTheLastParent) {
    EXPECT_EQ(
        splitSecondsOf("0 begin t1 P1:0 ; 0 begin t3 P3:0 ; 4 end t1 P1:0 ; 9 end t3 P3:0 ; 9 send a P1 P2 ; 9 send b P3 P2 ; "
                       "10 arrive b P3 P2 ; 11 arrive a P1 P2 ; 11 begin t2 P2:0 ; 17 end t2 P2:0",
                       " ; node P3 ; task t3 9 ; file b 1 t3 -> t2"),
        (SplitSeconds{15, 2, 0, 0, 0}));
}

TEST(PathSplit, AFailedAttemptIsWastedAndItsBackoffIsRecovery) {
    EXPECT_EQ(splitSecondsOf("0 begin t1 P1:0 ; 3 fail t1 P1:0 ; 3 retry t1 error ; 5 begin t1 P2:0 #1 ; 9 end t1 P2:0 #1"),
              (SplitSeconds{4, 0, 0, 2, 3}));
}

TEST(PathSplit, AllThatWasLostWithANodeIsWasted) {
    EXPECT_EQ(splitSecondsOf("0 begin t1 P1:0 ; 4 end t1 P1:0 ; 4 begin t2 P1:0 ; 9 fail t2 P1:0 ; 9 down P1 ; 9 gone a P1 ; "
                             "9 retry t2 crashed ; 9 retry t1 lost ; 10 begin t1 P2:0 #1 ; 14 end t1 P2:0 #1 ; "
                             "14 begin t2 P2:0 #1 ; 20 end t2 P2:0 #1"),
              (SplitSeconds{10, 0, 0, 1, 9}));
}

TEST(PathSplit, AResultWaitsUntilItIsLost) {
    EXPECT_EQ(splitSecondsOf("0 begin t1 P1:0 ; 4 end t1 P1:0 ; 7 down P1 ; 7 gone a P1 ; 9 retry t1 lost ; "
                             "9 begin t1 P2:0 #1 ; 13 end t1 P2:0 #1"),
              (SplitSeconds{4, 0, 3, 2, 4}));
}

TEST(PathSplit, WaitingForARepairIsRecovery) {
    EXPECT_EQ(splitSecondsOf("1 down P1 ; 6 up P1 ; 7 begin t1 P1:0 ; 11 end t1 P1:0"), (SplitSeconds{4, 0, 2, 5, 0}));
}

TEST(PathSplit, ASavePointKeepsItsWorkAndCostsItsWriting) {
    EXPECT_EQ(splitSecondsOf("0 begin s P1:0 ; 6 save s P1 0.5 ; 8 fail s P1:0 ; 8 retry s crashed ; 8 begin s P2:0 #1 ; "
                             "10 restore s P2 0.5 #1 ; 15 end s P2:0 #1",
                             " ; task s 10 save=5"),
              (SplitSeconds{10, 0, 0, 2, 3}));
}

}  // namespace
}  // namespace loom
