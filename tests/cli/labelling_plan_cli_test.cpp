// The planner for a crowd, against Condorcet's formula and against the runs that its commands make.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>

#include <nlohmann/json.hpp>

#include "core/features/crowd/model/crowd_formulas.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::HasSubstr;

// Only the number of answers is searched.
const std::string kByMajority = " --system 'crowd[redundancy=fixed,join=majority,gold=0]' --runs 8 --no-assumptions";

nlohmann::json labellingPlan(const std::string& words, int status, const std::filesystem::path& folder = {}) {
    const CommandResult planned = clusterloom("plan " + words + " --json", folder);
    EXPECT_EQ(planned.status, status) << planned.errors;
    return nlohmann::json::parse(planned.output);
}

TEST(LabellingPlanCommand, AsksAsManyAsCondorcetNeedsAndItsCommandRunsThat) {
    const nlohmann::json plan = labellingPlan(
        "'labelling[items=100,classes=2]' --platform 'crowd[people=9,accuracy=0.8]' --accuracy 85% --share 50% --begins 17:00 "
        "--deadline 'tomorrow 9:00'" +
            kByMajority,
        0);
    EXPECT_EQ(plan["answer"]["answersPerItem"], laws::votersFor(0.8, 0.85));
    EXPECT_EQ(plan["goals"][1]["limit"], 16 * 3600);
    EXPECT_EQ(plan["seeds"], "100001..100008");
    EXPECT_THAT(plan["notes"].dump(), HasSubstr("begins Mon 17:00"));
    const CommandResult run = clusterloom(plan["answer"]["command"].get<std::string>().substr(sizeof "clusterloom") + " --json");
    ASSERT_EQ(run.status, 0) << run.errors;
    EXPECT_NEAR(nlohmann::json::parse(run.output)["makespan"], plan["answer"]["time"],
                0.1 * plan["answer"]["time"].get<double>());
}

TEST(LabellingPlanCommand, ABudgetBuysTheMostAccurateWayAndIsKept) {
    const ScratchFolder folder;
    const nlohmann::json plan = labellingPlan(
        "'labelling[items=50,classes=2]' --platform 'crowd[people=9,accuracy=0.7,pay=1]' --budget 200 --keep-as kept.json" +
            kByMajority,
        0, folder.path());
    EXPECT_NEAR(plan["answer"]["cost"], laws::costPerItem(3, 1, 0.2, 0) * 50, 1e-6);
    EXPECT_EQ(labellingPlan("kept.json --no-assumptions", 0, folder.path())["sentence"], plan["sentence"]);
}

TEST(LabellingPlanCommand, AWayWithoutKnownItemsHasNoneAlsoAmongSpammers) {
    const nlohmann::json plan = labellingPlan(
        "'labelling[items=30,classes=2]' --platform 'crowd[people=5,spammers=20%]' --system 'crowd[answers=1,join=majority]' "
        "--accuracy 30% --runs 4 --no-assumptions",
        0);
    EXPECT_THAT(plan["answer"]["system"].get<std::string>(), HasSubstr("gold=0]"));
    EXPECT_EQ(plan["answer"]["answersPerItem"], 1);
}

TEST(LabellingPlanCommand, KeepsTheWorkersOfARecordedSet) {
    const ScratchFolder folder;
    std::ofstream(folder.path() / "set.csv") << "item,rater1,rater2,rater3,truth\na,x,x,x,y\nb,y,y,x,x\nc,x,x,y,x\nd,y,y,y,y\n";
    const nlohmann::json plan = labellingPlan("set.csv --accuracy 90%" + kByMajority, 1, folder.path());
    EXPECT_THAT(plan["cells"].dump(), testing::Not(HasSubstr("platform.people")));
    EXPECT_FALSE(plan.contains("withMorePeople"));
}

TEST(LabellingPlanCommand, SaysWhyGoalsCannotBeMet) {
    for (const auto& [words, limit] :
         {std::pair("'crowd[people=5,accuracy=0.4]'", "belowChance"),
          {"'crowd[people=2,accuracy=0.99]' --accuracy 80% --deadline 10min", "tooFew"},
          {"'crowd[people=3,accuracy=0.99,hours=9:00-17:00]' --accuracy 80% --deadline 8:00", "offShift"},
          {"'crowd[people=5,accuracy=0.99,pay=1]' --accuracy 80% --budget 5", "budget"}}) {
        const nlohmann::json plan = labellingPlan("'labelling[items=30,classes=2]' --platform " + (words + kByMajority), 1);
        EXPECT_EQ(plan["limitKind"], limit) << plan["sentence"];
        EXPECT_EQ(plan.contains("withMorePeople"), limit == std::string("tooFew"));
    }
}

TEST(LabellingPlanCommand, BadOptionsAreNamed) {
    for (const char* words :
         {"labelling --accuracy 95", "labelling --deadline soon", "labelling --deadline 'today 9:00' --begins 10:00",
          "labelling --budget '5 CHF'", "labelling --gpus 8", "chain --accuracy 95%"}) {
        const CommandResult refused = clusterloom(std::string("plan ") + words);
        EXPECT_EQ(refused.status, 2) << words;
        EXPECT_TRUE(refused.errors.starts_with("error: --")) << refused.errors;
    }
}

TEST(LabellingSweep, ShowsAccuracyAndCostAlsoInShards) {
    const ScratchFolder folder;
    const std::string sweep =
        "sweep 'labelling[items=20]' --vary system.answers=1,3 --vary platform.accuracy=1 --vary platform.people=3,5";
    const CommandResult whole = clusterloom(sweep + " --json", folder.path());
    ASSERT_EQ(whole.status, 0) << whole.errors;
    const nlohmann::json rows = nlohmann::json::parse(whole.output)["rows"];
    EXPECT_EQ(rows[0]["system.accuracy"], 1);
    EXPECT_NEAR(rows[2]["system.cost"], 3 * rows[0]["system.cost"].get<double>(), 1e-9);
    for (const char* shard : {"1/2", "2/2"}) clusterloom(sweep + " --results parts --shard " + shard, folder.path());
    const std::string merged = clusterloom("merge parts", folder.path()).output;
    EXPECT_EQ(merged, clusterloom(sweep, folder.path()).output);
    EXPECT_THAT(merged, HasSubstr("system.accuracy"));
}

}  // namespace
}  // namespace loom::test
