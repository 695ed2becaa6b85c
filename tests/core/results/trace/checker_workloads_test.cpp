// What the checker says of places, additions, limits of workloads and schedulers on nodes: for each rule a trace that keeps it,
// and one that breaks it and no other.
#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "core/features/checker/checker.h"
#include "tests/support/trace_text.h"

namespace loom {
namespace {

std::string rulesBrokenBy(const std::string& trace) {
    loom::Run run;
    run.trace = std::make_shared<Trace>();
    run.detail = RecordDetail::tasks;
    run.scenario = test::scenarioFromKeys(R"(
        'platform': {'nodes': [{'id': 'A', 'cores': 4, 'group': 'left'}, {'id': 'B', 'cores': 4, 'group': 'left'}, {'id': 'C', 'cores': 4, 'labels': ['ssd']}],
                     'links': {'full': {'bandwidth': 1}}},
        'workloads': [
            {'name': 'v', 'most': 3, 'workload': {'tasks': [{'id': 'two', 'work': 1, 'cores': 2}, {'id': 'left', 'work': 1, 'parts': 2, 'on': 'left'}]}},
            {'name': 'w', 'workload': {'tasks': [{'id': 'a', 'work': 1}, {'id': 'near', 'work': 1, 'near': 'f'}, {'id': 'ssd', 'work': 1, 'on': 'ssd'}],
                                       'files': [{'id': 'f', 'bytes': 1, 'producer': 'a', 'consumers': ['near']}]},
             'additions': [{'at': 5, 'workload': {'tasks': [{'id': 'late', 'work': 1}]}},
                           {'at': 5, 'after': 'a', 'workload': {'tasks': [{'id': 'child', 'work': 1}]}}]}])");
    test::appendText(run, trace);
    std::string rules;
    for (const Violation& violation : checkTrace(run)) rules += violation.rule;
    return rules;
}

TEST(CheckerOfWorkloads, EveryPartIsOnANodeThatWasAskedFor) {
    EXPECT_EQ(rulesBrokenBy("0 begin w/ssd C:0 ; 0 hold v/left A:0 #1 ; 0 hold v/left B:0 #1 ; 0 begin v/left A:0"), "");
    EXPECT_EQ(rulesBrokenBy("0 begin w/ssd A:0"), "on");
    EXPECT_EQ(rulesBrokenBy("0 hold v/left A:0 #1 ; 0 hold v/left C:0 #1 ; 0 begin v/left A:0"), "on");
}

TEST(CheckerOfWorkloads, ATaskIsNearItsDataWhileThatIsThere) {
    const std::string made = "0 begin w/a A:0 ; 1 end w/a A:0 ;";
    EXPECT_EQ(rulesBrokenBy(made + "2 begin w/near B:0"), "");
    EXPECT_EQ(rulesBrokenBy(made + "2 begin w/near C:0"), "near");
    EXPECT_EQ(rulesBrokenBy(made + "2 down A ; 2 begin w/near C:0"), "");
}

TEST(CheckerOfWorkloads, NoneIsAboveItsLimit) {
    EXPECT_EQ(rulesBrokenBy("0 begin v/two A:0 ; 0 begin w/a A:2 ; 0 begin w/ssd C:0 ; 1 end v/two A:0 ; 1 begin v/left B:0"),
              "");
    EXPECT_EQ(rulesBrokenBy("0 begin v/two A:0 ; 0 begin v/left B:0"), "limit");
    EXPECT_EQ(rulesBrokenBy("0 begin v/two A:0 ; 1 begin v/two B:0 #1"), "limit");
}

TEST(CheckerOfWorkloads, APieceIsAddedOnceWhenItIsDueAndBeforeItRuns) {
    EXPECT_EQ(rulesBrokenBy("0 begin w/a A:0 ; 5 add w/late 1 ; 5 begin w/late B:0 ; 6 end w/a A:0 ; 6 add w/child 1"), "");
    for (const char* trace : {"5 ready w/late", "5 place w/late A", "5 begin w/late A:0", "4 add w/late 1", "5 add w/late 2",
                              "5 add w/a 1", "5 add w/late 1 ; 6 add w/late 1", "5 add w/late 1 ; 5 add w/child 1"})
        EXPECT_EQ(rulesBrokenBy(trace), "added") << trace;
}

TEST(CheckerOfWorkloads, NothingIsPlacedWithoutALiveScheduler) {
    EXPECT_EQ(rulesBrokenBy("0 host 1 A ; 1 down A ; 1 unhost 1 A ; 1 place v/two B ; 2 host 1 B ; 2 place w/a B"), "");
    EXPECT_EQ(rulesBrokenBy("0 host 1 A ; 1 down A ; 1 unhost 1 A ; 2 place w/a B"), "scheduler");
    EXPECT_EQ(rulesBrokenBy("0 host 1 A ; 1 down A ; 2 up A ; 2 place w/a B"), "scheduler");
    EXPECT_EQ(rulesBrokenBy("0 host 1 A ; 1 host 1 B"), "scheduler");
    EXPECT_EQ(rulesBrokenBy("0 down A ; 1 host 1 A"), "dead node");
    EXPECT_EQ(rulesBrokenBy("0 host 2 A"), "record");
}

}  // namespace
}  // namespace loom
