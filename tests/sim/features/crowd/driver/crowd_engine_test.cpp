// The requester of a crowd: redundancy against closed forms, leases, known items, money, models, you, and failures.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cmath>
#include <set>
#include <stdexcept>
#include <string>

#include "core/features/crowd/system/crowd_ledger.h"
#include "core/features/crowd/system/crowd_plan.h"
#include "core/results/trace/metrics/metrics.h"
#include "core/results/trace/timeline.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_reasons.h"
#include "tests/support/shared_data.h"
#include "tests/support/system_run.h"

namespace loom::test {
namespace {

using AnswerEnd = CrowdAnswer::End;

// A checked run and its ledger. `workload` is a generator or a JSON object, `platform` is JSON.
struct AskedCrowd {
    AskedCrowd(const std::string& workload, const std::string& platform, const std::string& settings,
               const std::string& more = "")
        : run(checkedRun(R"({"clusterloom": 1, "workload": )" + (workload[0] == '{' ? workload : '"' + workload + '"') +
                         R"(, "platform": )" + platform + R"(, "system": "crowd[)" + settings + "]\"" + more + "}")),
          plan(planOf(run)),
          ledger(plan) {
        for (std::size_t i = 0; i < run->trace->size(); ++i) ledger.read(i, (*run->trace)[i]);
    }
    static const CrowdPlan& planOf(const RunPtr& run) {
        if (run == nullptr) throw std::runtime_error("the run did not begin");
        return *crowdPlanOf(run->scenario->system.get());
    }

    [[nodiscard]] double figure(const char* name) const { return systemFigure(*run, name); }
    [[nodiscard]] double seconds() const { return run->trace->end().seconds(); }
    [[nodiscard]] std::uint64_t applied(CrowdRule rule) const {
        return systemTotals(plan, *run->trace).applied[static_cast<std::size_t>(rule)];
    }
    [[nodiscard]] std::size_t ended(AnswerEnd end) const {
        return static_cast<std::size_t>(std::ranges::count(ledger.answers, end, &CrowdAnswer::end));
    }
    [[nodiscard]] std::string story() const {
        std::string text;
        for (std::size_t i = 0; i < run->trace->size(); ++i)
            if ((*run->trace)[i].kind == RecordKind::ruleApplied) text += ruleSentence(plan, *run->trace, i).english() + "\n";
        return text;
    }

    RunPtr run;
    const CrowdPlan& plan;
    CrowdLedger ledger;
};

std::string drawnPeople(const std::string& parameters) { return "\"crowd[" + parameters + "]\""; }

// Nodes a, b, c ... and a machine. Unless their traits say otherwise they are always right, and take 10 s.
std::string statedPeople(const std::vector<std::string>& people) {
    std::string nodes = R"({"nodes": [{"id": "machine"})";
    char name = 'a';
    for (const std::string& person : people) {
        Spec spec = *parseSpec(person);
        for (const auto& [key, value] :
             {std::pair("accuracy", "1"), {"time", "10"}, {"sigma", "0"}, {"learning", "0"}, {"abandon", "0"}, {"tiring", "0"}})
            if (spec.find(key) == nullptr) spec.set(key, value);
        nodes += std::string(R"(, {"id": ")") + name++ + R"(", "person": ")" + spec.text() + "\"}";
    }
    return nodes + R"(], "links": {"star": {"bandwidth": "1Gbps"}}})";
}

// Four standard errors of a share.
double shareMargin(double share, double items) { return 4 * std::sqrt(share * (1 - share) / items); }

TEST(CrowdRedundancyTest, ElevenWhoAreMostlyWrongAreWorseThanOne) {
    const AskedCrowd crowd("labelling[items=500]", drawnPeople("people=11,accuracy=0.45"), "answers=11,lease=1h");
    EXPECT_NEAR(crowd.figure("accuracy"), 0.366877, shareMargin(0.367, 500));
    EXPECT_EQ(crowd.applied(CrowdRule::byCount), 500U);
}

TEST(CrowdRedundancyTest, FirstToTwoIsAsRightAsThreeAnswersAndCheaper) {
    const AskedCrowd crowd("labelling[items=1000]", drawnPeople("accuracy=0.8"), "redundancy=first-to");
    EXPECT_NEAR(crowd.figure("accuracy"), 0.896, shareMargin(0.896, 1000));
    EXPECT_NEAR(crowd.figure("answersPerItem"), 2.32, shareMargin(0.32, 1000));
    EXPECT_EQ(crowd.ended(AnswerEnd::withdrawn), 0U);
}

TEST(CrowdRedundancyTest, LeadFollowsWald) {
    const AskedCrowd crowd("labelling[items=1000]", drawnPeople("people=40,accuracy=0.7"), "redundancy=lead,lead=2");
    EXPECT_NEAR(crowd.figure("accuracy"), 0.844828, shareMargin(0.845, 1000));
    EXPECT_NEAR(crowd.figure("answersPerItem"), 3.448276,
                4 * 2 * std::sqrt(0.42) / 0.58 / std::sqrt(1000));  // pairs are geometric
}

TEST(CrowdRedundancyTest, PointsWaitForTheSecondOrThirdRightAnswer) {
    for (const int right : {1, 0}) {
        const AskedCrowd crowd("labelling[items=500,classes=10000,models=2,modelsRight=" + std::to_string(right) + "]",
                               drawnPeople("accuracy=0.95"), "redundancy=points");
        const double successes = 3 - right;
        EXPECT_NEAR(crowd.figure("answersPerItem"), successes / 0.95, 4 * std::sqrt(successes * 0.05 / 500) / 0.95);
    }
}

TEST(CrowdRedundancyTest, APosteriorLearnsWhomToBelieve) {
    const AskedCrowd crowd("labelling[items=600]", drawnPeople("accuracy=0.9,spammers=30%"),
                           "redundancy=posterior,confidence=0.97,gold=0");
    EXPECT_GT(crowd.figure("accuracy"), 0.97 - shareMargin(0.97, 600));
    EXPECT_GT(crowd.applied(CrowdRule::byPosterior), 450U);
    const AskedCrowd uncertain("labelling[items=200]", drawnPeople("accuracy=0.9"), "redundancy=posterior,ask=uncertain");
    EXPECT_LT(uncertain.figure("answersPerItem"), 5);  // it learns before the first item is decided
    const AskedCrowd newcomers("labelling[items=300]", drawnPeople("people=600,accuracy=0.7"),
                               "redundancy=posterior,confidence=0.9");
    EXPECT_GT(newcomers.figure("accuracy"), 0.9 - shareMargin(0.9, 300));
}

// Only checked answers lengthen a streak, and one in v is checked: after n items v is about the root of 2 n.
TEST(CrowdRedundancyTest, TrustIsEarnedAsInBoinc) {
    const AskedCrowd crowd("labelling[items=2000]", statedPeople({"normal", "normal"}), "redundancy=trust,batch=1");
    EXPECT_NEAR(static_cast<double>(crowd.applied(CrowdRule::byQuorum)), std::sqrt(2 * 2000 + 100), 4 * std::sqrt(64 / 3.0));
    for (std::uint32_t item = 0; item < 10; ++item) EXPECT_EQ(crowd.ledger.decisions[item].rule, CrowdRule::byQuorum);
    const AskedCrowd wrong("labelling[items=200]", statedPeople({"normal", "normal", "normal[accuracy=0]"}), "redundancy=trust");
    EXPECT_EQ(wrong.figure("accuracy"), 1);
    EXPECT_GT(wrong.applied(CrowdRule::byTrust), 0U);
}

TEST(CrowdRedundancyTest, TiesGoToTheFirstClassAnotherAnswerOrAnExpert) {
    const AskedCrowd first("labelling[items=20]", statedPeople({"normal", "normal[accuracy=0]"}), "answers=2");
    for (const CrowdDecision& decision : first.ledger.decisions) EXPECT_EQ(decision.label, 0);
    const std::string three = statedPeople({"normal", "normal[accuracy=0]", "expert"});
    EXPECT_EQ(AskedCrowd("labelling[items=20]", three, "answers=2,ties=another").figure("accuracy"), 1);
    const AskedCrowd expert("labelling[items=20]", three, "answers=2,ties=expert");
    EXPECT_EQ(expert.applied(CrowdRule::byExpert), 20U);
    EXPECT_EQ(expert.figure("accuracy"), 1);
}

TEST(CrowdRedundancyTest, AskingStopsAtTheCapOrWhenAllHaveAnswered) {
    const std::string people = statedPeople({"normal", "normal", "normal", "normal", "normal"});
    EXPECT_EQ(AskedCrowd("labelling[items=9]", people, "redundancy=lead,lead=4,most=3").applied(CrowdRule::byCap), 9U);
    const AskedCrowd few("labelling[items=9]", people, "answers=11");
    EXPECT_EQ(few.applied(CrowdRule::byLack), 9U);
    EXPECT_EQ(few.seconds(), 90);
    EXPECT_EQ(few.plan.warnings.size(), 1U);
}

TEST(CrowdLeaseTest, AnswersAreWorkDoneAndNotFailures) {
    const AskedCrowd crowd("labelling[items=10]", statedPeople({"normal", "normal", "normal[time=20]"}), "answers=3");
    const Metrics metrics = computeMetrics(*crowd.run);
    EXPECT_EQ(metrics.failedAttempts + metrics.stoppedAttempts, 0U);
    EXPECT_EQ(metrics.wastedSeconds, 0);
    EXPECT_EQ(metrics.busySeconds, 400);
    EXPECT_EQ(crowd.run->totals.busySeconds, 400);
    EXPECT_EQ(systemTotals(crowd.plan, *crowd.run->trace).all.busySeconds, 400);
    Timeline timeline(*crowd.plan.graph, *crowd.plan.platform, *crowd.run->trace);
    timeline.update();
    EXPECT_EQ(std::ranges::count(timeline.bars(), BarKind::compute, &Bar::kind), 30);
}

TEST(CrowdLeaseTest, ItemsOfALeaseThatRunsOutAreIssuedAgain) {
    const AskedCrowd crowd("labelling[items=3]", statedPeople({"normal[abandon=1]", "normal"}), "answers=1,batch=3,lease=100s");
    EXPECT_EQ(crowd.seconds(), 130);
    EXPECT_EQ(crowd.applied(CrowdRule::leaseRanOut), 1U);
    EXPECT_NEAR(crowd.figure("cost"), 3 * 0.05 * 1.2, 1e-12);
}

TEST(CrowdLeaseTest, ALateAnswerIsNeitherCountedNorPaid) {
    const AskedCrowd crowd("labelling[items=1]", statedPeople({"normal[time=50,accuracy=0]", "normal"}),
                           "answers=1,timeLimit=30s");
    EXPECT_EQ(crowd.seconds(), 40);
    EXPECT_EQ(crowd.figure("accuracy"), 1);
    EXPECT_EQ(crowd.ledger.answers[0].end, AnswerEnd::expired);
    EXPECT_EQ(crowd.ledger.answers[0].paid, 0);
}

TEST(CrowdLeaseTest, WorkWaitsForTheNextShift) {
    const AskedCrowd crowd("labelling[items=5]", statedPeople({"normal[hours=9:00-10:00,time=25min]"}), "answers=1,lease=1d");
    EXPECT_EQ(crowd.seconds(), (24 + 9) * 3600 + 50 * 60);  // the third answer is finished after the shift
    EXPECT_EQ(crowd.ledger.presence.size(), 2U);
    const AskedCrowd lacking("labelling[items=5]", drawnPeople("people=3,shifts=3"), "answers=7");
    EXPECT_EQ(lacking.applied(CrowdRule::byLack), 5U);
}

TEST(CrowdLeaseTest, ACrashCostsTheLeaseAndASlowdownTime) {
    const std::string two = statedPeople({"normal", "normal"});
    const AskedCrowd crashed("labelling[items=2]", two, "answers=1,lease=100s",
                             R"(, "failures": {"crashes": [{"node": "a", "at": 15}]})");
    EXPECT_EQ(crashed.seconds(), 110);
    EXPECT_EQ(crashed.ended(AnswerEnd::expired), 1U);
    const AskedCrowd slowed("labelling[items=2]", two, "answers=1",
                            R"(, "failures": {"slowdowns": [{"node": "a", "at": 0, "factor": 2}]})");
    EXPECT_EQ(slowed.seconds(), 40);
}

TEST(CrowdLeaseTest, TheMostUncertainItemsGoFirst) {
    const AskedCrowd crowd("labelling[items=40,models=1]", statedPeople({"normal[hours=1:00-2:00]"}),
                           "answers=1,threshold=1,ask=uncertain");
    for (std::size_t i = 1; i < crowd.ledger.answers.size(); ++i)
        EXPECT_GT(crowd.plan.guessOf(crowd.ledger.answers[i].item).confidence + 0.5 / 20,
                  crowd.plan.guessOf(crowd.ledger.answers[i - 1].item).confidence);
}

TEST(CrowdKnownItemsTest, CostIsThatOfTheClosedForm) {
    const AskedCrowd crowd("labelling[items=300]", drawnPeople("people=5,accuracy=1"), "gold=0.1,lease=1h");
    EXPECT_NEAR(crowd.figure("costPerItem"), 0.2, 5 * 0.06 / 300);  // a known item more or less for each person
}

TEST(CrowdKnownItemsTest, OnlyACrowdWithCheatsIsTestedUnasked) {
    const auto goldOf = [](const char* people, const char* settings) {
        return AskedCrowd("labelling[items=1]", drawnPeople(people), settings).plan.settings.gold;
    };
    EXPECT_EQ(goldOf("people=20", "answers=1"), 0.1);
    EXPECT_EQ(goldOf("people=20", "gold=0"), 0);
    EXPECT_EQ(goldOf("accuracy=0.45", "answers=1"), 0);
}

TEST(CrowdKnownItemsTest, TheScreeningPassesABinomialShare) {
    const AskedCrowd crowd("labelling[items=300]", drawnPeople("people=300,accuracy=0.7,sigma=0"),
                           "answers=1,screening=10,pass=8");
    EXPECT_NEAR(static_cast<double>(crowd.applied(CrowdRule::admitted)) / 300, 0.382783, shareMargin(0.383, 300));
    const AskedCrowd nobody("labelling[items=4]", statedPeople({"normal[accuracy=0]"}), "answers=1,screening=3");
    EXPECT_EQ(nobody.applied(CrowdRule::unlabelled), 4U);
}

TEST(CrowdKnownItemsTest, ItemsOfABannedPersonAreAskedAgain) {
    const std::string people = statedPeople({"normal[accuracy=0,time=1]", "normal"});
    const AskedCrowd discarded("labelling[items=60]", people, "answers=1,gold=0.2,bonus=0.01");
    EXPECT_EQ(discarded.applied(CrowdRule::banned), 1U);
    EXPECT_GT(discarded.applied(CrowdRule::reopened), 15U);
    EXPECT_EQ(discarded.figure("accuracy"), 1);
    EXPECT_LT(AskedCrowd("labelling[items=60]", people, "answers=1,gold=0.2,discard=false").figure("accuracy"), 0.75);
}

TEST(CrowdMoneyTest, TheBudgetIsSpentToTheLastAnswer) {
    const AskedCrowd crowd("labelling[items=20]", statedPeople({"normal", "normal"}), "answers=1,budget=0.6");
    EXPECT_EQ(crowd.ended(AnswerEnd::answered), 10U);
    EXPECT_NE(crowd.story().find("stays without a label: the budget is spent."), std::string::npos);
}

TEST(CrowdMoneyTest, ThoseWhoAgreeGetTheBonus) {
    const AskedCrowd crowd("labelling[items=10]", statedPeople({"normal", "normal", "normal[accuracy=0]"}), "bonus=1,fee=0");
    for (const CrowdAnswer& answer : crowd.ledger.answers) EXPECT_DOUBLE_EQ(answer.paid, answer.person == 2 ? 0.05 : 1.05);
}

TEST(CrowdModelTest, TheThresholdDividesTheItems) {
    for (const double threshold : {0.0, 0.9, 1.0}) {
        const AskedCrowd crowd("labelling[items=100,models=1]", statedPeople({"normal"}),
                               "answers=1,threshold=" + exactNumber(threshold));
        for (std::uint32_t item = 0; item < 100; ++item)
            EXPECT_EQ(crowd.ledger.decisions[item].by == CrowdDecision::By::model,
                      crowd.plan.guessOf(item).confidence >= threshold);
        EXPECT_EQ(crowd.figure("answers") + crowd.figure("modelLabelled"), 100);
    }
}

TEST(CrowdModelTest, PeopleAndModelStandInForEachOther) {
    const AskedCrowd penniless("labelling[items=9,models=1]", statedPeople({"normal"}), "answers=1,threshold=1,budget=0");
    EXPECT_EQ(penniless.applied(CrowdRule::byFallback), 9U);
    const AskedCrowd broken("labelling[items=9,models=1]", statedPeople({"normal"}), "answers=1,threshold=0",
                            R"(, "failures": {"crashes": [{"node": "machine", "at": 0}]})");
    EXPECT_EQ(broken.figure("answers"), 9);
}

TEST(CrowdYouTest, AFurtherAnswerLeavesTheRunBeforeItUnchanged) {
    std::string given;
    RunPtr before;
    Time shown;
    for (int round = 0; round < 7; ++round) {
        const AskedCrowd crowd("labelling[items=30]", drawnPeople("people=4,you=true"), "timeLimit=70s,gold=0.2",
                               R"(, "yourAnswers": [)" + given + "]");
        for (std::size_t i = 0; before != nullptr && (*before->trace)[i].time < shown; ++i)
            ASSERT_EQ((*before->trace)[i], (*crowd.run->trace)[i]);
        const auto next = std::ranges::find(crowd.ledger.answers, AnswerEnd::open, &CrowdAnswer::end);
        ASSERT_NE(next, crowd.ledger.answers.end());
        EXPECT_EQ(next->person, crowd.plan.you);
        EXPECT_EQ(next->shown.seconds(), 80.0 * round);
        given += (round > 0 ? R"(, {"item": ")" : R"({"item": ")") + crowd.plan.job->items[next->item].name + "\", " +
                 (round == 2 ? "" : R"("label": "1", )") + R"("seconds": 80})";
        before = crowd.run;
        shown = next->shown;
    }
}

TEST(CrowdYouTest, AloneTheRunEndsWithYourAnswers) {
    const AskedCrowd crowd("labelling[items=3]", drawnPeople("people=0,you=true"), "answers=1",
                           R"(, "yourAnswers": [{"item": "i1", "label": "1", "seconds": 2}])");
    EXPECT_EQ(crowd.seconds(), 2);
    EXPECT_EQ(crowd.ledger.verdicts().labels, (std::vector<Label>{1, kNoLabel, kNoLabel}));
    EXPECT_NE(crowd.story().find("you answers “1” to i1"), std::string::npos);
}

TEST(CrowdReplayTest, TheBirdsGiveThePublishedCounts) {
    LOOM_NEEDS_SHARED("cases/crowd/bluebirds.csv");
    const std::string birds = (sharedFolder() / "cases/crowd/bluebirds.csv").generic_string();
    const AskedCrowd crowd(R"({"labels": ")" + birds + "\"}", R"("crowd")", "join=dawid-skene");
    EXPECT_EQ(crowd.figure("answers"), 4212);
    EXPECT_DOUBLE_EQ(crowd.figure("accuracy"), 97.0 / 108);
    EXPECT_DOUBLE_EQ(crowd.figure("majorityAccuracy"), 82.0 / 108);
}

RC_GTEST_PROP(CrowdProperty, EveryRunEndsAndShowsNobodyAnItemTwice, ()) {
    const auto oneOf = [](std::vector<std::string> choices) { return *rc::gen::elementOf(choices); };
    std::string settings = "redundancy=" + oneOf({"fixed", "first-to", "lead", "posterior", "points", "trust,trustAfter=1"});
    for (const std::vector<std::string>& choices :
         {std::vector<std::string>{"", ",ties=another,answers=2", ",ties=expert,most=2"},
          {"", ",ask=uncertain", ",ask=skill"},
          {"", ",gold=0.4,banAfter=1,bonus=0.02", ",screening=2"},
          {"", ",budget=0.9"},
          {"", ",lease=40s", ",timeLimit=20s,batch=1"},
          {"", ",modelVotes=true"}})
        settings += oneOf(choices);
    const std::string workload = oneOf({"labelling[items=8]", "labelling[items=8,classes=3,models=2]"});
    const std::string people = oneOf({"people=1", "people=6,experts=30%", "people=4,shifts=2", "people=5,arrivals=2,you=true"});
    const std::string failures =
        oneOf({"{}", R"({"random": [{"nodes": "*", "mttf": 200, "mttr": 50}]})", R"({"taskErrors": [{"chance": 0.3}]})"});
    const AskedCrowd crowd(workload, drawnPeople(people), settings,
                           R"(, "failures": )" + failures + R"(, "seed": )" + std::to_string(*rc::gen::inRange(1, 1000)));
    RC_ASSERT(!::testing::Test::HasFailure() && crowd.run->complete());
    std::set<std::pair<std::uint32_t, std::uint32_t>> seen;
    for (const CrowdAnswer& answer : crowd.ledger.answers) RC_ASSERT(seen.emplace(answer.item, answer.person).second);
    for (const CrowdDecision& decision : crowd.ledger.decisions) RC_ASSERT(!decision.at.isNever());
}

}  // namespace
}  // namespace loom::test
