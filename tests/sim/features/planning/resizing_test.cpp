// A plan for another size answers the same question.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "sim/features/planning/verdict/assumptions.h"
#include "sim/features/planning/words/answer_notes.h"
#include "sim/features/planning/words/remarks.h"
#include "sim/features/planning/words/sentence.h"

namespace loom::test {
namespace {

using Json = nlohmann::json;
using testing::HasSubstr;

// Tasks of an hour each, at a speed of 1.
Json jobOf(int tasks, int nodes) {
    Json file{{"clusterloom", 1}, {"scheduler", "fifo"}, {"platform", "star[speed=1,nodes=" + std::to_string(nodes) + "]"}};
    for (int i = 0; i < tasks; ++i) file["workload"]["tasks"].push_back({{"id", "t" + std::to_string(i)}, {"work", 3600}});
    return file;
}

struct PlannedJob {
    PlannedJob(const Json& text, const PlanKeys& keys) {
        const auto file = std::make_shared<const ScenarioFile>(parseScenario(text.dump(), "").value());
        const auto subject = std::make_shared<const PlanSubject>(planSubjectOf(file, progress).value());
        const auto keep = [this](const PlanResult& better) { result = better; };
        EXPECT_TRUE(searchPlan(planQuestionOf(keys, subject).value(), cache, progress, keep).ok());
    }
    [[nodiscard]] ScenarioPtr recommended() const {
        return resolveScenario(scenarioOfRun(*result.question.subject, result.answer().point, 0).value()).value();
    }

    RunCache cache{1};
    Progress progress;
    PlanResult result;
};

RC_GTEST_PROP(Resizing, TheRecommendedRunHasTheSameWorkFailuresAndRules, ()) {
    const int nodes = *rc::gen::inRange(5, 10), tasks = *rc::gen::inRange(1, 15);
    const auto anyNode = [&] { return "n" + std::to_string(*rc::gen::inRange(0, nodes)); };
    Json file = jobOf(tasks, nodes);
    file["scheduler"] = "easy-count";
    file["users"] = {{{"name", "*"}, {"jobs", *rc::gen::inRange(4, 9)}}};
    for (int i = *rc::gen::inRange(0, 3); i > 0; --i)
        file["failures"]["crashes"].push_back({{"node", anyNode()}, {"at", 600 * i}, {"repair", 60}});
    file["failures"]["slowdowns"] = {{{"node", anyNode()}, {"factor", 1.5}}};
    file["failures"]["stragglers"] = {{{"nodes", anyNode()}, {"chance", 1}, {"factor", 1.1}}};
    const PlannedJob plan(file, {{"goals", "end within " + std::to_string(*rc::gen::inRange(2, 30)) + " h"}, {"nights", "2"}});
    const Scenario& asked = *plan.result.question.subject->scenario;
    const ScenarioPtr given = plan.recommended();
    RC_ASSERT(given->file.workload == asked.file.workload);
    RC_ASSERT(given->file.batch == asked.file.batch && given->file.scheduler == asked.file.scheduler);
    const auto withoutNodes = [](const Scenario& scenario) {
        FailurePlan failures = scenario.file.failures;
        const auto forget = [&](std::string& name) { RC_ASSERT(scenario.platform->find(std::exchange(name, {})).valid()); };
        for (NodeCrash& each : failures.crashes) forget(each.node);
        for (Slowdown& each : failures.slowdowns) forget(each.node);
        for (Stragglers& each : failures.stragglers) forget(each.of.nodes);
        return failures;
    };
    RC_ASSERT(withoutNodes(*given) == withoutNodes(asked));
}

// Four tasks need four nodes that last.
TEST(Resizing, TwoCrashesStayOnTwoNodesAndANoteSaysSo) {
    Json file = jobOf(4, 12);
    file["failures"]["crashes"] = {{{"node", "n9"}, {"at", 0}}, {{"node", "n11"}, {"at", 0}}};
    const PlannedJob plan(file, {{"goals", "end within 90 min"}});
    EXPECT_EQ(plan.result.answer().nodes, 6U);
    EXPECT_THAT(joinSentences(notesOnAnswer(plan.result)).english(), HasSubstr("happen to other nodes"));
}

TEST(Resizing, FailuresOfEveryNodeAreARateAndDoNotPileUp) {
    Json file = jobOf(1, 4);
    for (const char* node : {"n0", "n1", "n2", "n3"}) file["failures"]["slowdowns"].push_back({{"node", node}, {"factor", 2}});
    const PlannedJob plan(file, {{"goals", "end within 3 h"}});
    EXPECT_EQ(plan.result.answer().nodes, 1U);
    EXPECT_EQ(plan.result.answer().median(), 7200);
}

// The nodes that are listed first are too slow to help.
TEST(Resizing, ASmallerClusterKeepsTheKindThatHelps) {
    Json file = jobOf(3, 1);
    file["scheduler"] = "heft";
    file["platform"] = {{"sites",
                         {{{"name", "old"}, {"nodes", 4}, {"speed", 0.1}, {"cores", 1}},
                          {{"name", "new"}, {"nodes", 4}, {"speed", 1}, {"cores", 1}}}}};
    const PlannedJob plan(file, {{"goals", "end within 90 min"}});
    EXPECT_THAT(planSentence(plan.result).english(),
                testing::AllOf(testing::StartsWith("3 nodes finish"), HasSubstr("Keep new-0, new-1 and new-2.")));
}

TEST(Resizing, AMovedCrashStaysInItsSite) {
    Json file = jobOf(1, 1);
    file["platform"] = {
        {"sites", {{{"name", "far"}, {"nodes", 2}}, {{"name", "near"}, {"nodes", 4}}, {{"name", "other"}, {"nodes", 2}}}}};
    file["failures"]["crashes"] = {{{"node", "near-3"}, {"at", 0}}};
    const std::vector<Setting> smaller{{kClusterNodes, "6"}, {kClusterAdd, "-near-0*2"}};
    EXPECT_EQ(ScenarioVariation(*parseScenario(file.dump(), "")).with(smaller)->failures.crashes.at(0).node, "near-1");
}

// Twelve tasks of an hour take two waves on 6 to 11 nodes, so a small step gains nothing.
TEST(Resizing, OnlyTheSiteThatHelpsGrows) {
    Json file = jobOf(12, 1);
    file["scheduler"] = "heft";
    file["platform"] = {{"sites",
                         {{{"name", "old"}, {"nodes", 4}, {"speed", 0.1}, {"cores", 1}},
                          {{"name", "new"}, {"nodes", 6}, {"speed", 1}, {"cores", 1}}}}};
    EXPECT_THAT(planSentence(PlannedJob(file, {{"goals", "end within 90 min"}}).result).english(),
                HasSubstr("Add 6 like 'new-0'"));
}

TEST(Resizing, SizesBetweenTheValuesOfASliderAreTried) {
    Json file = jobOf(12, 2);
    file["question"] = {
        {"text", "How many?"}, {"slider", "platform.nodes"}, {"values", {"1", "4", "32"}}, {"goal", "end within 2 h"}};
    EXPECT_EQ(PlannedJob(file, {}).result.answer().nodes, 6U);
}

// The one task takes an hour to read its input, and an hour to compute.
TEST(Resizing, CausesAreLiftedTogether) {
    Json file = jobOf(1, 1);
    file["platform"] = "star[speed=1,nodes=1,storage=true,bandwidth=1,latency=0]";
    file["workload"] =
        "image-recognition[images=1,partitions=1,work=3600,load-work=0,reduce-work=0,image=3600,tensor=0,result=0]";
    PlannedJob plan(file, {{"goals", "end within 65 min"}});
    PlanRunner runner(plan.result.question, plan.cache, plan.progress);
    EXPECT_THAT(findPlanLimit(plan.result, runner).together, testing::ElementsAre(LimitKind::links, LimitKind::speed));
}

}  // namespace
}  // namespace loom::test
