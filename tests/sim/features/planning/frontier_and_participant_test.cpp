// The frontier of a crowd, you as one of its workers, and what of it runs for real.
#include <gtest/gtest.h>

#include <cmath>

#include "sim/features/crowd/driver/participant.h"
#include "sim/features/crowd/plan/frontier.h"
#include "sim/features/crowd/real/real_recognition.h"
#include "tests/support/system_run.h"

namespace loom::test {
namespace {

ScenarioPtr crowdScenario(const std::string& workload, const std::string& platform, const std::string& system = "crowd") {
    const Result<ScenarioFile> file = parseScenario(
        R"({"clusterloom": 1, "workload": ")" + workload + R"(", "platform": )" + platform + R"(, "system": ")" + system + "\"}",
        "test");
    return *resolveScenario(*file);
}

Frontier frontierWith(const FrontierPlan& plan, unsigned threads = 2) {
    Progress progress;
    return *frontierOf(plan, threads, progress);
}

// Answers rightly until `count` answers are given; the last run.
RunPtr answerRightly(ScenarioFile& file, std::size_t count) {
    while (true) {
        RunPtr run = checkedRun(formatScenario(file));
        const ParticipantState participant = *participantOf(*run);
        if (!participant.waiting || participant.given.size() >= count) return run;
        const LabelJob& job = *labelJobOf(*run->scenario);
        giveAnswer(file, job, *participant.waiting, job.items[participant.waiting->item].truth, 1.5);
    }
}

TEST(Frontier, LeadsFromTheModelAloneToPeopleAloneAndBothTogetherBeatEither) {
    const ScenarioPtr scenario =
        crowdScenario("labelling[items=300,modelAccuracy=0.85]", R"("crowd[people=5,accuracy=0.85]")", "crowd[answers=1]");
    const Frontier frontier = frontierWith({.scenario = scenario, .points = 6, .repeat = 3});
    ASSERT_EQ(frontier.points.size(), 6U);
    const FrontierPoint &model = frontier.points.front(), &people = frontier.points.back(), &both = frontier.points[3];
    EXPECT_EQ(model.who, FrontierPoint::Who::modelAlone);
    EXPECT_EQ(model.cost.mean, 0);
    EXPECT_TRUE(model.pareto);
    EXPECT_EQ(people.who, FrontierPoint::Who::peopleAlone);
    EXPECT_FALSE(people.pareto);
    EXPECT_GT(both.accuracy.mean, std::max(model.accuracy.mean, people.accuracy.mean) + 0.02);
    for (std::size_t point = 1; point < 6; ++point) {
        EXPECT_GT(frontier.points[point].asked.mean, frontier.points[point - 1].asked.mean + 0.05);
        EXPECT_NEAR(frontier.points[point].accuracy.mean, frontier.points[point].accuracy.formula, 0.04);
    }
}

TEST(Frontier, WithoutAModelItFollowsCondorcetOnAnyNumberOfThreads) {
    const FrontierPlan plan{.scenario = crowdScenario("labelling[items=150]", R"("crowd[people=5,accuracy=0.7]")"), .repeat = 2};
    const Frontier frontier = frontierWith(plan), alone = frontierWith(plan, 1);
    ASSERT_EQ(frontier.points.size(), 3U);
    const double p = 0.7, q = 0.3;
    EXPECT_EQ(frontier.points[2].value, "5");
    EXPECT_NEAR(frontier.points[2].accuracy.formula, std::pow(p, 5) + 5 * std::pow(p, 4) * q + 10 * std::pow(p, 3) * q * q, 1e-6);
    for (std::size_t point = 0; point < 3; ++point)
        EXPECT_EQ(frontier.points[point].makespan.mean, alone.points[point].makespan.mean);
}

TEST(Participant, TheRunIsTheSameUpToYourNextItemAndForksThere) {
    ScenarioFile file = *withYou(*crowdScenario("labelling[items=30]", R"("crowd[people=4]")"));
    const RunPtr early = answerRightly(file, 2), late = answerRightly(file, 5);
    const ParticipantState before = *participantOf(*early), after = *participantOf(*late);
    ASSERT_EQ(after.given.size(), 5U);
    EXPECT_EQ(after.you.right, 5U);
    EXPECT_NEAR(after.you.seconds, 7.5, 1e-6);
    EXPECT_GT(after.others.answers, 0U);
    EXPECT_EQ(after.given[2].turn.item, before.waiting->item);
    EXPECT_EQ(after.given[2].turn.shown, before.waiting->shown);
    for (std::size_t index = 0; (*early->trace)[index].time < before.waiting->shown; ++index)
        ASSERT_EQ((*early->trace)[index], (*late->trace)[index]) << index;

    keepAnswers(file, *labelJobOf(*late->scenario), after, 2);
    EXPECT_EQ(fingerprint(*checkedRun(formatScenario(file))->trace), fingerprint(*early->trace));
}

TEST(Participant, YouJoinStatedPeopleHandBackAndLeaveAgain) {
    const ScenarioPtr scenario = crowdScenario(
        "labelling[items=6]", R"({"nodes": [{"id": "you", "person": "expert"}], "links": {"star": {"bandwidth": 1}}})",
        "crowd[answers=1,batch=1]");
    ScenarioFile file = *withYou(*scenario);
    const RunPtr first = checkedRun(formatScenario(file));
    const ParticipantTurn turn = *participantOf(*first)->waiting;
    giveAnswer(file, *labelJobOf(*scenario), turn, kNoLabel, 2);
    const RunPtr second = checkedRun(formatScenario(file));
    const ParticipantState participant = *participantOf(*second);
    EXPECT_EQ(participant.given.at(0).label, kNoLabel);
    EXPECT_EQ(participant.you.answers, 0U);
    EXPECT_NE(participant.waiting->item, turn.item);
    EXPECT_EQ(fingerprint(*checkedRun(formatScenario(withoutYou(*second->scenario)))->trace),
              fingerprint(*checkedRun(formatScenario(scenario->file))->trace));
}

TEST(RealRecognition, ThreadsReadTheDigitsAsTheSimulationDoes) {
    ScenarioFile file = crowdScenario("digits[items=100]", R"("crowd")")->file;
    file.real.workers = 3;
    const RunPtr run = checkedRun(formatScenario(file));
    Progress progress;
    const Result<RealRecognition> real = recogniseForReal(*run->scenario, progress);
    ASSERT_TRUE(real) << real.error().text();
    EXPECT_EQ(real->differing, 0U);
    EXPECT_EQ(real->real.modelLabelled, systemFigure(*run, "modelLabelled"));
    EXPECT_FALSE(checkRecognisesForReal(*crowdScenario("labelling[models=1]", R"("crowd")")));
}

}  // namespace
}  // namespace loom::test
