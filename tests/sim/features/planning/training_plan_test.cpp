#include "sim/features/training/plan/training_plan.h"
#include "sim/features/training/plan/training_option.h"

#include <gtest/gtest.h>

#include <algorithm>

#include "sim/features/planning/search/search_space.h"

namespace loom {
namespace {

constexpr double kPlannedDay = 86400;

Result<TrainingQuestion> askedAboutTraining(const std::string& job, const PlanKeys& keys,
                                            const std::string& system = "megatron") {
    ScenarioFile file;
    file.workload = *parseSpec("transformer[" + job + "]");
    file.system = *parseSpec(system);
    file.network = {"max-min", {}};
    return trainingQuestionOf(keys, file);
}

// One shape of split keeps the search short.
TrainingPlan smallTrainingPlan(const PlanKeys& keys) {
    return *planTraining(
        *askedAboutTraining("model=gpt2,tokens=1T", keys, "megatron[tensor=1,pipeline=1,context=1,microBatch=4]"));
}

// The right values are those of a program that shares no code with this one, and Meta's 7.0 million GPU-hours.
TEST(TrainingPlan, SeventyBillionWeightsInSixtyDays) {
    const TrainingPlan plan = *planTraining(*askedAboutTraining("model=llama3-70b,tokens=15T", {{"deadline", "60d"}}));
    ASSERT_TRUE(plan.meetsGoals());
    EXPECT_LE(plan.answer.time, 60 * kPlannedDay);
    EXPECT_NEAR(plan.answer.gpus(), 3392, 0.15 * 3392);
    EXPECT_NEAR(plan.answer.cost, 14.4e6, 0.15 * 14.4e6);
    EXPECT_NEAR(plan.answer.goodput.useful, 0.9563, 0.015);
    EXPECT_GE(plan.high.gpuHours, 7.0e6);
    EXPECT_TRUE(plan.low.gpus < plan.answer.gpus() && plan.answer.gpus() < plan.high.gpus);
    EXPECT_EQ(plan.shares.front().term, TrainingTerm::products);
    double shares = 0;
    for (const TrainingShare& each : plan.shares) shares += each.share;
    EXPECT_NEAR(shares, 1, 1e-9);
    EXPECT_EQ(std::ranges::count(plan.frontier, plan.answer.gpus(), &TrainingOption::gpus), 1);
    EXPECT_TRUE(std::ranges::is_sorted(plan.frontier, std::greater{}, &TrainingOption::time));
}

TEST(TrainingPlan, NoSmallerClusterMeetsTheDeadline) {
    const TrainingPlan plan = smallTrainingPlan({{"goals", "end within 10 h"}});
    ASSERT_TRUE(plan.meetsGoals());
    for (std::uint32_t servers = 1; servers < plan.answer.servers; ++servers)
        EXPECT_GT(trainingOptionOn(plan.question, 8 * servers, false)->time, 10 * 3600) << servers;
}

TEST(TrainingPlan, ABudgetBuysTheSoonestEnd) {
    const TrainingPlan one = smallTrainingPlan({{"gpus", "8"}});
    const TrainingPlan plan = smallTrainingPlan({{"budget", exactNumber(1.1 * one.answer.cost)}});
    ASSERT_TRUE(plan.meetsGoals());
    for (const TrainingOption& option : plan.frontier)
        EXPECT_TRUE(option.time >= plan.answer.time || option.cost > *plan.question.budget);
    EXPECT_LT(plan.answer.time, one.answer.time);
}

TEST(TrainingPlan, BothGoalsAreMetBetweenTwoRungsThatMissThem) {
    const auto planned = [](const PlanKeys& keys) {
        return *planTraining(*askedAboutTraining("model=llama3-70b,tokens=15T", keys, "megatron[context=1,microBatch=1,zero=1]"));
    };
    const TrainingOption known = planned({{"gpus", "3700"}}).answer;
    const TrainingPlan plan = planned({{"deadline", "60d"}, {"budget", exactNumber(1.005 * known.cost)}});
    EXPECT_TRUE(plan.meetsGoals());
    EXPECT_LE(plan.answer.gpus(), known.gpus());
}

TEST(TrainingPlan, CountsAndMoneyAreReadAsPeopleWriteThem) {
    for (const char* tokens : {"350m", "350 million", "0.35b", "0.35 Billion", "3.5E8"})
        EXPECT_EQ(askedAboutTraining(std::string("model=gpt2,tokens=") + tokens, {})->job.tokens, 350e6) << tokens;
    for (const char* budget : {"15 million USD", "$15m", "0.015 billion"})
        EXPECT_DOUBLE_EQ(*askedAboutTraining("model=gpt2", {{"budget", budget}})->budget, 15e6) << budget;
    EXPECT_EQ(askedAboutTraining("model=gpt2", {{"price", "2 EUR a GPU-hour"}})->price, 2);
    for (const char* shape : {"layers=48,width=1600", "model=llama2-7b,heads=16"})
        EXPECT_TRUE(askedAboutTraining(shape, {}).ok()) << shape;
}

TEST(TrainingPlan, WhatIsLeftOutOfTheScenarioIsSaid) {
    const TrainingQuestion question = *askedAboutTraining("model=gpt2,steps=5", {}, "megatron[checkpointEvery=10]");
    EXPECT_FALSE(question.stops.interval);
    ScenarioFile given = question.file;
    EXPECT_TRUE(trainingWarnings(question, given).empty());
    given.system->set("checkpointEvery", "10");
    given.failures.crashes.emplace_back();
    EXPECT_EQ(trainingWarnings(question, given).size(), 2U);
    EXPECT_EQ(askedAboutTraining("model=gpt2", {{"interval", "1h"}}, "megatron[checkpointEvery=10]")->stops.interval, 3600);
}

TEST(TrainingPlan, ImpossibleGoalsNameTheirLimit) {
    EXPECT_EQ(smallTrainingPlan({{"deadline", "1min"}}).limit, TrainingLimit::batch);
    EXPECT_EQ(smallTrainingPlan({{"deadline", "1min"}, {"stops", "20k"}}).limit, TrainingLimit::stops);
    EXPECT_EQ(smallTrainingPlan({{"deadline", "1min"}, {"gpus", "8"}}).limit, TrainingLimit::gpus);
    EXPECT_EQ(smallTrainingPlan({{"budget", "1 USD"}}).limit, TrainingLimit::budget);
    const std::vector<TrainingOption> sizes = smallTrainingPlan({{"gpus", "8"}}).frontier;
    const PlanKeys both{{"deadline", exactNumber(sizes.back().time)}, {"budget", exactNumber(sizes.front().cost * 1.01)}};
    EXPECT_EQ(smallTrainingPlan(both).limit, TrainingLimit::conflict);
}

TEST(TrainingPlan, ErrorsNameTheirMember) {
    for (const auto& [key, value] : PlanKeys{{"deadline", "0"},
                                             {"gpus", "1.5"},
                                             {"budget", "5 EUR"},
                                             {"goals", "p95(wait) < 1 s"},
                                             {"save", "soon"},
                                             {"spares", "2"},
                                             {"waiting", "2"},
                                             {"batch", "64"},
                                             {"price", "cheap"},
                                             {"measured", "5Pf"}}) {
        const Result<TrainingQuestion> question = askedAboutTraining("model=gpt2", {{key, value}});
        ASSERT_FALSE(question.ok()) << key;
        EXPECT_EQ(question.error().place, key);
    }
    EXPECT_EQ(askedAboutTraining("model=gpt2", {{"budget", "$1.5M"}})->budget, 1.5e6);
    EXPECT_FALSE(askedAboutTraining("model=gpt2", {}, "ddp").ok());
}

TEST(TrainingPlan, CheckpointsFollowWholeStepsButNotTheLast) {
    const auto asked = [](double interval) {
        return *askedAboutTraining("model=llama3-8b,batch=8,steps=6",
                                   {{"stops", "0"}, {"save", "10"}, {"interval", exactNumber(interval)}},
                                   "megatron[tensor=2,pipeline=4]");
    };
    const double step = trainingOptionOn(asked(1), 8, true)->step.time;
    for (const auto& [stepsBetween, checkpoints] : {std::pair(0.1, 5), {1.4, 2}, {2.5, 1}, {4.5, 1}, {5.5, 0}, {9.0, 0}}) {
        const TrainingQuestion question = asked(stepsBetween * step);
        const TrainingOption option = *trainingOptionOn(question, 8, true);
        EXPECT_NEAR(option.time, 6 * step + 10 * checkpoints, 1e-6) << stepsBetween;
        RunControl control;
        EXPECT_TRUE(checkTrainingOption(question, option, control)->holds) << stepsBetween;
    }
}

TEST(TrainingPlan, TheSimulationConfirmsTheAnswer) {
    const TrainingQuestion question =
        *askedAboutTraining("model=llama3-8b,batch=16,steps=200000", {{"gpus", "16"}, {"stops", "10k"}, {"repair", "1h"}},
                            "megatron[tensor=4,pipeline=2]");
    const TrainingOption option = *trainingOptionOn(question, 16, true);
    RunControl control;
    const Result<TrainingCheck> check = checkTrainingOption(question, option, control);
    ASSERT_TRUE(check.ok()) << check.error().text();
    EXPECT_GT(option.stops, 20);
    EXPECT_TRUE(check->holds) << check->time << " against " << option.time;
}

}  // namespace
}  // namespace loom
