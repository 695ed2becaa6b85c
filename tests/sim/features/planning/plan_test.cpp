// The planner on cases with known answers. Twelve tasks of 1 h take ceil(12 / n) h on n nodes. One task of 1 h on one node is
// done within 1 h with probability exp(-1 h / mttf).
#include <cmath>
#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "sim/features/planning/words/answer_notes.h"
#include "sim/features/planning/words/plan_tables.h"
#include "sim/features/planning/words/remarks.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

PlanSubjectPtr subjectOfText(const std::string& members, const std::filesystem::path& folder = {}) {
    Result<ScenarioFile> file = parseScenario("{\"clusterloom\": 1, " + members + "}", "");
    EXPECT_TRUE(file.ok()) << file.error().text();
    file->baseFolder = folder.string();
    Result<PlanSubject> subject = planSubjectOf(std::make_shared<const ScenarioFile>(*file), Progress());
    EXPECT_TRUE(subject.ok()) << subject.error().text();
    return std::make_shared<const PlanSubject>(std::move(*subject));
}

PlanSubjectPtr hoursOfWork(int tasks, const std::string& more = {}) {
    std::string list;
    for (int i = 0; i < tasks; ++i) list += (i > 0 ? "," : "") + (R"({"work": 3600, "id": "t)" + std::to_string(i) + "\"}");
    return subjectOfText(more + R"("scheduler": "fifo", "platform": "star[nodes=)" + std::string(tasks > 1 ? "4" : "1") +
                         R"(,speed=1]", "workload": {"tasks": [)" + list + "]}");
}

struct Planned {
    Planned(const PlanSubjectPtr& subject, const PlanKeys& keys, unsigned threads = 1) : book(threads) {
        const Result<PlanQuestion> question = planQuestionOf(keys, subject);
        EXPECT_TRUE(question.ok()) << question.error().text();
        status = searchPlan(*question, book, progress, [this](const PlanResult& better) { result = better; });
    }
    PlanLimit limit() {
        PlanRunner runner(result.question, book, progress);
        return findPlanLimit(result, runner);
    }
    RunCache book;
    Progress progress;
    PlanResult result;
    Status status = Done{};
};

TEST(PlanBudget, LimitsTheRunsUnlessTheyAreStated) {
    PlanSubject costly = *hoursOfWork(12);
    costly.affordableRuns = 100;
    PlanKeys keys{{"deadline", "5 h"}, {"mttf", "30 h"}, {"mttr", "10 min"}};
    const PlanResult limited = Planned(std::make_shared<const PlanSubject>(costly), keys).result;
    EXPECT_TRUE(limited.isCutShort && limited.settled);
    EXPECT_LE(limited.runs, 150U);
    keys["nights"] = "200";
    const PlanResult stated = Planned(std::make_shared<const PlanSubject>(costly), keys).result;
    EXPECT_FALSE(stated.isCutShort);
    EXPECT_GT(stated.runs, 300U);
}

TEST(PlanGoals, AreReadAsPeopleTypeThem) {
    const PlanSubjectPtr subject = hoursOfWork(1);
    const WallTime friday = *parseWallTime("Fri 22:00");
    for (const auto& [text, name, limit] :
         std::vector<std::tuple<const char*, const char*, double>>{{"p95(wait) < 10 min", "p95(wait)", 600},
                                                                   {"end before 06:00", "makespan", 8 * 3600},
                                                                   {"Done by 6 am", "makespan", 8 * 3600},
                                                                   {"end < 6:00", "makespan", 8 * 3600},
                                                                   {"end before Sun 6:00", "makespan", 32 * 3600},
                                                                   {"end within 1:30:00", "makespan", 5400},
                                                                   {"cost<=50 EUR", "cost", 50},
                                                                   {"cost ≤ €50", "cost", 50},
                                                                   {"efficiency < 1 %", "efficiency", 0.01},
                                                                   {"utilisation at least 80%", "utilisation", 0.8},
                                                                   {"moved under 2 GB", "bytesMoved", 2e9},
                                                                   {"throughput > 360/h", "throughput", 0.1},
                                                                   {"energy ＜ 2 kWh", "energy", 7.2e6},
                                                                   {"carbon < 1 kg CO2e", "carbon", 1000},
                                                                   {"wasted below 2 core-hours", "wastedSeconds", 7200},
                                                                   {"failedAttempts = 0", "failedAttempts", 0}}) {
        const Result<PlanGoal> goal = parsePlanGoal(text, *subject, friday, "EUR");
        ASSERT_TRUE(goal.ok()) << text << ": " << goal.error().text();
        EXPECT_EQ(goal->measure.name, name);
        EXPECT_DOUBLE_EQ(goal->limit, limit) << text;
    }
    for (const auto& [text, said] :
         std::vector<std::pair<const char*, const char*>>{{"p90(wiat) < 1 h", "did you mean 'p90(wait)'"},
                                                          {"utilization > 50 %", "'utilisation'"},
                                                          {"wait < 10", "needs a unit"},
                                                          {"cost < 5 USD", "prices are in EUR"},
                                                          {"utilisation > 80", "'80 %'"},
                                                          {"end before 6:00", "--begins"},
                                                          {"end before 26:00", "not a time of day"},
                                                          {"cost < 5 EUR per hour", "is a rate"},
                                                          {"wasted < 2 node-hours", "counts core-hours"},
                                                          {"wait < 2 node h", "unknown unit"},
                                                          {"carbon < 1 kg CO2 a day", "kg CO"},
                                                          {"fast", "compares a metric"},
                                                          {"<", "write it as"}}) {
        const Result<PlanGoal> goal = parsePlanGoal(text, *subject, std::nullopt, "EUR");
        ASSERT_FALSE(goal.ok()) << text;
        EXPECT_THAT(goal.error().text(), HasSubstr(said));
    }
}

TEST(PlanSearch, WhatIsNotRandomRunsOnceAndKnowsNoNights) {
    Planned plan(hoursOfWork(12, R"("begins": "22:00", )"),
                 {{"goals", "end before 2:00"}, {"price", "0.5"}, {"minimise", "cost"}});
    EXPECT_EQ(planSentence(plan.result), "3 nodes finish by 2:00 (2:00), for 6.00 EUR; 2 are done at 4:00.");
    EXPECT_EQ(plan.book.simulated(), plan.result.outcomes.size());
    ASSERT_EQ(plan.result.frontier().size(), 1u);  // 2, 3, 4 and 6 nodes cost the same
    EXPECT_EQ(plan.result.outcomes[plan.result.frontier()[0]].nodes, 6u);
}

TEST(PlanSearch, SizesGrowAndAreBisected) {
    EXPECT_EQ(Planned(hoursOfWork(50), {{"deadline", "1h"}}).result.answer().nodes, 50u);
    EXPECT_EQ(Planned(hoursOfWork(12), {{"deadline", "12h"}}).result.answer().nodes, 1u);
    EXPECT_EQ(Planned(hoursOfWork(12), {{"goals", "cost <= 12 node-hours"}, {"minimise", "end"}, {"vary", "nodes=2..9"}})
                  .result.answer()
                  .nodes,
              6u);
}

TEST(PlanSearch, AShortPathCanBeMinimised) {
    Planned plan(hoursOfWork(12), {{"deadline", "2h"}, {"vary", "nodes=3,6; speed=1,2"}, {"minimise", "speed"}});
    EXPECT_EQ(plan.result.answer().nodes, 6u);
}

TEST(PlanSearch, TheLimitIsNamed) {
    EXPECT_EQ(Planned(hoursOfWork(12), {{"deadline", "30min"}}).limit().kind, LimitKind::chain);
    EXPECT_EQ(Planned(hoursOfWork(12), {{"deadline", "1h"}, {"vary", "nodes=2..4"}}).limit().kind, LimitKind::nodes);
    EXPECT_EQ(Planned(hoursOfWork(12), {{"goals", "end < 2 h; nodes < 4"}, {"vary", "nodes=2..12"}}).limit().kind,
              LimitKind::conflict);
    Planned failing(hoursOfWork(12), {{"deadline", "1h"}, {"vary", "nodes=12,13"}, {"mttf", "5h"}, {"mttr", "1h"}});
    EXPECT_EQ(failing.limit().kind, LimitKind::failures);
    EXPECT_THAT(planSentence(failing.result).english(),
                StartsWith("No size up to 13 nodes can finish within 1 h in 95 % of runs"));
    EXPECT_THAT(Planned(hoursOfWork(2), {{"goals", "energy < 1 kWh"}}).status.error().cause, HasSubstr("power"));
}

// Shares 37, 61, 78, 88, 98.0, 99.0 and 99.9 %.
TEST(PlanSearch, FindsTheTrueCellAndItsIntervalHoldsTheTrueShare) {
    int covered = 0;
    for (int trial = 0; trial < 8; ++trial) {
        Planned plan(hoursOfWork(1, "\"seed\": " + std::to_string(1 + 1000 * trial) + ", "),
                     {{"deadline", "1h"}, {"mttr", "1min"}, {"vary", "mttf=1h,2h,4h,8h,50h,100h,1000h"}, {"nights", "300"}});
        const PlanOutcome& answer = plan.result.answer();
        ASSERT_EQ(plan.result.chosen, 4u) << trial;
        EXPECT_EQ(answer.firstRun, kFirstConfirmingRun);
        EXPECT_LE(plan.result.outcomes[0].runs, 16u);
        EXPECT_LT(plan.result.outcomes[6].runs, 128u);
        covered += answer.interval.low <= std::exp(-0.02) && std::exp(-0.02) <= answer.interval.high ? 1 : 0;
    }
    EXPECT_GE(covered, 7);
}

// Shares of 99.9, 93.6 and 61 %. A few runs show neither that the first reaches 95 %, nor that the second does not.
TEST(PlanSearch, TheSentenceClaimsNoMoreThanTheRunsShow) {
    const auto sentence = [](const std::string& mttf, const std::string& runs) {
        return planSentence(
            Planned(hoursOfWork(1), {{"deadline", "1h"}, {"mttr", "1min"}, {"vary", "mttf=" + mttf}, {"nights", runs}}).result);
    };
    EXPECT_THAT(sentence("1000h", "20"), HasSubstr(", so perhaps less than the 95 % asked for)"));
    EXPECT_THAT(sentence("1000h", "200"), testing::Not(HasSubstr("perhaps")));
    EXPECT_THAT(sentence("15h", "64").english(), StartsWith("Nothing that was tried was seen to finish"));
    EXPECT_THAT(sentence("2h", "200").english(), StartsWith("Nothing that was tried can finish"));
}

TEST(PlanSentences, ItsWarningsAreSaidInChineseToo) {
    const Planned plan(hoursOfWork(1), {{"deadline", "1h"}, {"mttr", "1min"}, {"vary", "mttf=1000h"}, {"nights", "20"}});
    const SettingNames unnamed = [](const Setting&) { return Message::verbatim("?"); };
    const Report report = describeAnswer(plan.result, std::nullopt, notesOnAnswer(plan.result), {}, unnamed);
    std::string english, chinese;
    for (const ReportSection& section : report)
        for (const ReportBlock& block : section.blocks) {
            english += block.text.english();
            chinese += block.text.render({.language = Language::chinese, .showsHints = false});
        }
    EXPECT_THAT(english, HasSubstr("--runs"));
    EXPECT_THAT(chinese, HasSubstr("因此可能低于所要求的 95%"));
    EXPECT_THAT(chinese, testing::Not(testing::ContainsRegex("[a-z]{4}")));
}

// 5 nodes cost a quarter more than 6, and 7 to 11 are no faster than 6.
TEST(PlanSentences, RemarksNameACheaperSizeOrTheOneBeyondWhichNothingIsGained) {
    const auto remarks = [](const std::string& sizes) {
        const Planned plan(hoursOfWork(12), {{"deadline", "3h"}, {"vary", "nodes=" + sizes}, {"price", "1"}});
        return joinSentences(remarksOnAnswer(plan.result)).english();
    };
    EXPECT_EQ(remarks("5,6"), "");  // the answer's own sentence names a size that is both cheaper and faster
    const Planned fastest(hoursOfWork(12), {{"deadline", "4h"}, {"vary", "nodes=3,5"}, {"price", "1"}, {"minimise", "end"}});
    EXPECT_EQ(joinSentences(remarksOnAnswer(fastest.result)), "With 3 nodes the goals are met too, and for less: 12.00 EUR.");
    EXPECT_EQ(remarks("4,6,7,8"), "Beyond 6 nodes, no size tried gains over 5 %.");
    EXPECT_EQ(remarks("4,6"), "");
}

TEST(PlanSearch, ThreadsChangeNothingAndFreshSeedsAgree) {
    const PlanKeys keys{{"deadline", "4.5h"},   {"mttf", "3d"}, {"mttr", "30min"},
                        {"vary", "nodes=2..6"}, {"price", "1"}, {"nights", "200"}};
    Planned one(hoursOfWork(12, R"("begins": "22:00", )"), keys), three(one.result.question.subject, keys, 3);
    EXPECT_EQ(planSentence(one.result), planSentence(three.result));
    EXPECT_EQ(one.book.simulated(), three.book.simulated());
    EXPECT_THAT(planSentence(one.result).english(),
                testing::MatchesRegex("4 nodes finish by 2:30 in [0-9.]+ % of nights .95 % interval [0-9.]+ to [0-9.]+., "
                                      "[0-9.]+ EUR a night; 3 are late one night in [0-9]+."));
    PlanRunner runner(one.result.question, one.book, one.progress);
    EXPECT_TRUE(checkPlan(one.result, 1000, runner).value_or(PlanCheck{}).holds);
}

TEST(PlanSearch, ACancelLeavesTheAnswerSoFar) {
    const PlanQuestion question = *planQuestionOf({{"deadline", "4h"}, {"mttf", "3d"}, {"mttr", "1h"}}, hoursOfWork(12));
    RunCache book(1);
    Progress progress;
    PlanResult last;
    ASSERT_TRUE(searchPlan(question, book, progress, [&](const PlanResult& better) {
                    last = better;
                    progress.cancel();
                }).ok());
    EXPECT_THAT(planSentence(last).english(), StartsWith("So far: "));
}

// Two jobs of 8 cores and 100 s, each with an estimate of 150 s.
TEST(PlanSearch, JobsThatAreCutDownOrKilledDoNotMakeACellGood) {
    const ScratchFolder folder;
    folder.write("two.swf", "1 0 0 100 8 -1 -1 8 150 -1 1 1 1 1 1 1 -1 -1\n2 1 0 100 8 -1 -1 8 150 -1 1 1 1 1 1 1 -1 -1\n");
    const PlanSubjectPtr log =
        subjectOfText(R"("scheduler": "fcfs", "platform": "star[nodes=8]", "workload": "two.swf")", folder.path());
    std::filesystem::remove(folder.path() / "two.swf");  // the cells share what was read
    Planned sizes(log, {{"goals", "max(wait) < 2 min"}, {"vary", "nodes=2..16"}, {"minimise", "cost"}});
    EXPECT_EQ(sizes.result.answer().nodes, 8u);
    EXPECT_TRUE(sizes.result.outcomes[0].tooSmall);
    Planned speeds(log, {{"goals", "max(wait) < 3 min"}, {"vary", "speed=0.1Gf,1Gf"}});
    EXPECT_EQ(speeds.result.chosen, 1u);
    EXPECT_THAT(speeds.result.outcomes[0].failure, HasSubstr("killed"));
}

// At 80 % of the speed a task takes 1.25 h: three rounds on 4 nodes fit into 4 h. At 120 % four rounds do, as before.
TEST(PlanAssumptions, AreRankedByTheNodesTheyCost) {
    Planned plan(hoursOfWork(12), {{"deadline", "4h"}, {"price", "1"}});
    const std::vector<PlanAssumption> ranked = *rankAssumptions(plan.result, plan.book, plan.progress);
    ASSERT_EQ(ranked.size(), 2u);
    EXPECT_EQ(ranked[0].kind, AssumptionKind::speed);
    EXPECT_EQ(ranked[0].cases[0].nodes, 4);
    EXPECT_EQ(ranked[0].cases[1].nodes, 3);
    EXPECT_DOUBLE_EQ(ranked[1].cases[0].cost, 14.4);
}

TEST(PlanAssumptions, ScaleTheSpeedOfAMixedClusterThatHasShrunk) {
    Planned plan(
        subjectOfText(R"("platform": "edge-fog-cloud", "workload": {"tasks": [{"id": "a", "work": 1e9, "on": ["device0"]}]})"),
        {{"deadline", "1s"}});
    const std::vector<PlanAssumption> ranked = *rankAssumptions(plan.result, plan.book, plan.progress);
    const auto speed = std::ranges::find(ranked, AssumptionKind::speed, &PlanAssumption::kind);
    ASSERT_NE(speed, ranked.end());
    EXPECT_NEAR(speed->cases[0].outcome.median(), 0.5 / 0.8, 1e-6);
}

TEST(PlanNotes, SayWhatEachSiteKeeps) {
    const Planned plan(
        subjectOfText(
            R"("platform": {"sites": [{"name": "eu"}, {"name": "us"}]}, "workload": {"tasks": [{"id": "a", "work": 1}]})"),
        {{"deadline", "1s"}});
    EXPECT_THAT(planSentence(plan.result).english(), testing::ContainsRegex("Keep (eu|us)-0[.]"));
}

TEST(PlanStatistics, BinomialTails) {
    EXPECT_NEAR(binomialAtMost(1, 4, 0.5), 5.0 / 16, 1e-12);
    EXPECT_NEAR(binomialAtMost(499, 999, 0.5), 0.5, 1e-9);
    EXPECT_NEAR(binomialAtMost(999, 1000, 0.999), 1 - std::pow(0.999, 1000), 1e-9);
}

}  // namespace
}  // namespace loom::test
