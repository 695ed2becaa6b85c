// The gang, under the simplest system that has one: copies of a model without weights, whose step takes 10 s.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "core/results/bill/bill.h"
#include "core/scenario/scenario.h"
#include "core/systems/system.h"
#include "core/systems/system_figures.h"
#include "core/systems/system_reasons.h"
#include "tests/support/system_run.h"

namespace loom::test {
namespace {

RunPtr gangRun(const std::string& settings, const std::string& failures = "{}", const std::string& more = "", int steps = 100,
               const std::string& platform = "gpu-cluster[servers=3,gpus=2]") {
    return checkedRun(R"({"clusterloom": 1, "workload": "training[forward=4s,backward=6s,samples=1,weights=1,steps=)" +
                      std::to_string(steps) + R"(]", "system": "megatron[)" + settings + R"(]", "platform": ")" + platform +
                      R"(", "failures": )" + failures + more + "}");
}

// The exchange of one weight takes some microseconds a step.
constexpr double kGangSlack = 0.05;

double gangSeconds(const RunPtr& run) { return run->trace->end().seconds(); }

void expectGangLedger(const RunPtr& run, double useful, double repeated, double saving, double restarting, double waiting) {
    ASSERT_NE(run, nullptr);
    EXPECT_EQ(run->outcome, Outcome::finished) << run->failure;
    EXPECT_NEAR(systemFigure(*run, "usefulTime"), useful, kGangSlack);
    EXPECT_NEAR(systemFigure(*run, "repeatedTime"), repeated, kGangSlack);
    EXPECT_NEAR(systemFigure(*run, "savingTime"), saving, kGangSlack);
    EXPECT_NEAR(systemFigure(*run, "restartingTime"), restarting, kGangSlack);
    EXPECT_NEAR(systemFigure(*run, "waitingTime"), waiting, kGangSlack);
    EXPECT_NEAR(gangSeconds(run), useful + repeated + saving + restarting + waiting, kGangSlack);
}

TEST(Gang, SimulatesOneStepAndDescribesAll) {
    const RunPtr run = gangRun("checkpointEvery=30,checkpointTime=2s");
    expectGangLedger(run, 1000, 0, 6, 0, 0);
    EXPECT_EQ(systemFigure(*run, "simulatedSteps"), 1);
    EXPECT_NEAR(systemFigure(*run, "forwardSeconds"), 6 * 400, kGangSlack);
    EXPECT_NEAR(systemFigure(*run, "savingSeconds"), 6 * 6, kGangSlack);
    EXPECT_EQ(systemFigure(*run, "repeatingSeconds"), 0);
    EXPECT_NEAR(systemFigure(*run, "gradientsBytes"), 100 * systemFigure(*gangRun("", "{}", "", 1), "gradientsBytes"), 1e-6);
}

TEST(Gang, ASpareServerTakesThePlaceOfOneWithADeadNode) {
    const RunPtr run = gangRun("spares=1,checkpointInterval=200s,checkpointTime=5s,detection=7s,restart=60s",
                               R"({"crashes": [{"node": "n1", "at": 333}]})");
    expectGangLedger(run, 1000, 333 - 205, 4 * 5, 67, 0);
    std::string story;
    for (std::size_t index = 0; index < run->trace->size(); ++index)
        story += ruleSentence(*run->scenario->system, *run->trace, index).english();
    EXPECT_NE(story.find("rank0 moves from n0 to n4"), std::string::npos);
    EXPECT_NE(story.find("rank1 moves from n1 to n5"), std::string::npos);
}

TEST(Gang, WithoutASpareItWaitsForTheRepair) {
    expectGangLedger(gangRun("restart=60s", R"({"crashes": [{"rack": "server1", "at": 55, "repair": 500}]})"), 1000, 55, 0, 60,
                     500);
    const RunPtr never = gangRun("", R"({"crashes": [{"node": "n0", "at": 55}]})");
    EXPECT_EQ(never->outcome, Outcome::stuck);
    EXPECT_NE(never->failure.english().find("spares"), std::string::npos);
}

TEST(Gang, ASavePointWrittenBehindCountsOnceItIsWhole) {
    const std::string settings =
        "spares=1,restart=0,checkpointEvery=40,checkpointBehind=true,checkpointBytes=50GB,storeRate=1GBps";
    expectGangLedger(gangRun(settings, R"({"crashes": [{"node": "n0", "at": 450}]})"), 1000, 445, 15, 0, 0);
    expectGangLedger(gangRun(settings, R"({"crashes": [{"node": "n0", "at": 460}]})"), 1000, 55, 10, 50, 0);
}

TEST(Gang, APauseDelaysAllAndALongOneIsAStop) {
    const char* pause = R"({"pauses": [{"node": "n2", "at": 104, "duration": 33}]})";
    expectGangLedger(gangRun("spares=1", pause), 1033, 0, 0, 0, 0);
    expectGangLedger(gangRun("spares=1,timeout=20s,restart=1s", pause), 1000, 124, 0, 1, 0);
}

TEST(Gang, ASlowNodeSetsThePaceWhileItIsSlow) {
    for (const char* fold : {"fold=false", "fold=true"}) {
        const RunPtr run = gangRun(fold, R"({"slowdowns": [{"node": "n3", "at": 105, "duration": 210, "factor": 2}]})");
        EXPECT_NEAR(gangSeconds(run), 1105, kGangSlack) << fold;
        EXPECT_EQ(systemFigure(*run, "simulatedSteps"), 3);
    }
}

TEST(Gang, ACutLinkStopsItAndItsServerIsLeft) {
    for (const std::string fold : {"fold=false", "fold=true"}) {
        const RunPtr run = gangRun("spares=1,restart=0," + fold, R"({"cuts": [{"link": "n3.up", "at": 95}]})");
        EXPECT_EQ(run->outcome, Outcome::finished) << run->failure;
        EXPECT_EQ(systemFigure(*run, "stops"), 1);
    }
}

TEST(Gang, AnErrorOfARankIsAStop) {
    expectGangLedger(gangRun("restart=9s", R"({"taskErrors": [{"tasks": "rank2", "times": 1, "after": 0.25}]})"), 1000, 250, 0, 9,
                     0);
    EXPECT_EQ(gangRun("", R"({"taskErrors": [{"tasks": "rank2", "permanent": true}]})")->outcome, Outcome::failed);
}

// Daly 2006, equation 20, and Erlang's B for 2 servers away where 1.2 would be.
TEST(Gang, GoodputAndWaitingMeetTheirClosedForms) {
    const RunPtr run =
        gangRun("spares=1,stops=21600,repair=2520s,restart=100s,checkpointInterval=500s,checkpointTime=20s", "{}", "", 100'000);
    ASSERT_NE(run, nullptr);
    const double waiting = 0.72 / (1 + 1.2 + 0.72);
    EXPECT_NEAR(systemFigure(*run, "timeBetweenStops"), 2000, 250);
    EXPECT_NEAR(systemFigure(*run, "waitingShare"), waiting, 0.05);
    EXPECT_NEAR(systemFigure(*run, "goodput"), (1 - waiting) * 500 / (2100 * std::expm1(520.0 / 2000)), 0.05);
    EXPECT_EQ(systemFigure(*run, "simulatedSteps"), 1);
}

ScenarioFile gangFile(const std::string& settings, const std::string& failures) {
    return parseScenario(R"({"clusterloom": 1, "workload": "training[forward=4s,samples=1,steps=1000]", "system": "megatron[)" +
                             settings + R"(]", "platform": "gpu-cluster[servers=3,gpus=2]", "failures": )" + failures + "}",
                         "scenario")
        .value();
}

ExpectedFigure gangLaw(const Scenario& scenario, const std::string& name) {
    const std::vector<ExpectedFigure> laws = scenario.system->laws();
    const auto law = std::ranges::find_if(laws, [&](const ExpectedFigure& each) { return each.figure.name == name; });
    return law != laws.end() ? *law : ExpectedFigure{};
}

// Two servers that fail every 4000 s, said in two ways.
TEST(Gang, TheFormulaCountsRandomCrashesAndNamesWhatItLeavesOut) {
    const ScenarioPtr stopped = resolveScenario(gangFile("spares=1,stops=21600,repair=2520s", "{}")).value();
    const ScenarioPtr calm = resolveScenario(gangFile("spares=1", "{}")).value();
    const ScenarioPtr crashed =
        resolveScenario(gangFile("spares=1", R"({"random": [{"racks": "*", "mttf": 4000, "mttr": 2520}]})"), *calm).value();
    EXPECT_NEAR(gangLaw(*crashed, "timeBetweenStops").figure.value, 2000, 1e-6);
    EXPECT_NEAR(gangLaw(*crashed, "goodput").figure.value, gangLaw(*stopped, "goodput").figure.value, 1e-6);
    EXPECT_EQ(gangLaw(*crashed, "makespan").note, "");
    for (const char* failures : {R"({"crashes": [{"node": "n0", "at": 5}]})", R"({"random": [{"nodes": "*", "mttf": 1e6}]})"})
        EXPECT_NE(gangLaw(*resolveScenario(gangFile("spares=1", failures)).value(), "makespan").note, "") << failures;
}

TEST(Gang, StopsAreRefusedBesideSpotNodesBeforeTheRun) {
    const Result<ScenarioPtr> scenario = resolveScenario(gangFile("stops=4", R"({"spot": [{"nodes": "*", "every": 1000}]})"));
    ASSERT_FALSE(scenario.ok());
    EXPECT_NE(scenario.error().cause.english().find("`interruptions`"), std::string::npos);
}

TEST(Gang, ATensorGroupWaitsForAWholeServer) {
    const RunPtr run =
        checkedRun(R"({"clusterloom": 1, "workload": "transformer[layers=2,width=1024,heads=8,batch=8,steps=10000]",
        "system": "megatron[tensor=2,pipeline=1,spares=1,restart=0]", "platform": "gpu-cluster[servers=2,gpus=2]",
        "failures": {"crashes": [{"node": "n0", "at": 1, "repair": 500}, {"node": "n2", "at": 0.5, "repair": 100.5}]}})");
    ASSERT_NE(run, nullptr);
    EXPECT_NEAR(systemFigure(*run, "waitingTime"), 100, kGangSlack);
    EXPECT_EQ(systemFigure(*run, "simulatedSteps"), 1);
}

TEST(Gang, ATimeLimitCountsTheStepsBeforeIt) {
    const RunPtr run = gangRun("", "{}", R"(, "until": 555)");
    EXPECT_EQ(systemFigure(*run, "steps"), 55);
    EXPECT_NEAR(systemFigure(*run, "usefulTime"), 555, 1e-9);
}

TEST(Gang, ItsGpusDrawIdlePowerDuringAStop) {
    const RunPtr run = gangRun("spares=1,restart=100s,fold=true", R"({"crashes": [{"node": "n0", "at": 50, "repair": 0.001}]})",
                               R"(, "power": {"nodes": [{"idle": 10, "peak": 100}]})");
    ASSERT_NE(run, nullptr);
    EXPECT_NEAR(billOf(*run).value().energy.value_or(0), 6 * 10 * 1150 + 4 * 90 * 1050, 20);
}

RC_GTEST_PROP(Gang, TheFivePartsAddUpToTheTimeTaken, ()) {
    const auto number = [](int least, int most) { return std::to_string(*rc::gen::inRange(least, most)); };
    std::string settings = "spares=" + number(0, 2);
    settings += ",checkpointEvery=" + number(1, 4);
    settings += ",detection=" + number(0, 20);
    settings += ",checkpointTime=" + number(0, 9);
    const RunPtr run = gangRun(
        settings + ",restart=5s,timeout=15s,stops=200000,repair=40s",
        R"({"random": [{"nodes": "*", "mttf": 600, "mttr": 20}], "pauses": [{"node": "n1", "every": 90, "duration": 9}]})",
        R"(, "seed": )" + number(1, 10'000), 8, "star[nodes=3]");
    RC_ASSERT(run != nullptr && run->outcome == Outcome::finished);
    double parts = 0;
    for (const char* part : {"usefulTime", "repeatedTime", "savingTime", "restartingTime", "waitingTime"})
        parts += systemFigure(*run, part);
    RC_ASSERT(std::abs(parts - gangSeconds(run)) < 1e-6);
    RC_ASSERT(systemFigure(*run, "usefulTime") >= 80 - 1e-6);
}

}  // namespace
}  // namespace loom::test
