// What a plan computes once, or leaves out, against the plain way; and its preliminary answers.
#include <filesystem>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/files/runfile/load_scenario.h"
#include "sim/features/crowd/plan/labelling_messages.h"
#include "sim/features/planning/subject/log_subject.h"
#include "sim/features/planning/words/first_answers.h"
#include "sim/session/measured_run.h"
#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::HasSubstr;
using testing::StartsWith;

ScenarioFile fileToPlanWith(const std::vector<Setting>& settings, const ScenarioFile& base = {}) {
    return ScenarioVariation(base).with(settings).value();
}

PlanSubject plainSubjectOf(const ScenarioFile& file) {
    return planSubjectOf(std::make_shared<const ScenarioFile>(file), Progress()).value();
}

TEST(SharedWork, AVariationReadsItsPlatformOnce) {
    const ScratchFolder folder;
    const std::filesystem::path path = folder.write("nodes.json", R"({"nodes": [{"id": "a"}, {"id": "b", "cores": 2}],
        "links": {"full": {"bandwidth": "1 Gbps"}}})");
    ScenarioFile base;
    base.platform = FileReference{path.string()};
    const std::vector<Setting> settings{{kClusterNodes, "5"}, {kClusterSpeed, "2e9"}, {kClusterMttf, "1 h"}};
    ScenarioFile expected = base;
    ASSERT_TRUE(applyClusterSettings(expected, settings).ok());

    const ScenarioVariation variation(base);
    EXPECT_EQ(variation.valueAt(kClusterNodes).value(), "2");
    std::filesystem::remove(path);
    EXPECT_TRUE(variation.with(settings).value() == expected);
    const std::vector<Setting> ofOther{{"platform", "star[cores=3]"}, {kClusterNodes, "5"}};
    EXPECT_EQ(measureCluster(variation.with(ofOther).value()).value().cores, 3u);
}

TEST(SharedWork, CachedRunsHaveTheMetricsOfWholeRuns) {
    const ScenarioFile file = fileToPlanWith({{"workload", "digits[items=60,learned=20]"}});
    const auto subject = std::make_shared<const PlanSubject>(plainSubjectOf(file));
    const std::vector<RunRequest> requests{{{{"system.answers", "2"}}, 0, 3}, {{{"system.answers", "3"}}, 0, 3}};
    for (const char* name : {"makespan", "system.accuracy", "system.dawidSkeneAccuracy", "system.kappa"}) {
        const PlanQuestion question{.subject = subject, .observed = {{name}}};
        RunCache cache(1);
        RunControl control;
        cache.openFor(question);
        ASSERT_TRUE(cache.fill(*subject, requests, control.progress).ok());
        for (const RunRequest& request : requests) {
            const ScenarioPtr alone = resolveScenario(scenarioOfRun(*subject, request.point, 2).value()).value();
            EXPECT_EQ(cache.value(cache.pointRuns(request.point).at(2), {name}, question),
                      simulateMeasured(alone, control).value().measures.value(name).value().value)
                << name;
        }
    }
}

// Each of four users runs one job at a time, so a limit is learnt, and the backlog grows.
TEST(SharedWork, TheRunThatLearntALongLogStandsOnlyForTodaysCluster) {
    std::string log = "; MaxNodes: 8\n; MaxProcs: 8\n";
    for (std::size_t job = 0; job <= kMaxJobsOfShortLog; ++job)
        log += std::to_string(job + 1) + " " + std::to_string(job / 4 * 3000) + " " + std::to_string(job / 4 * 600) +
               " 3600 1 -1 -1 1 3600 -1 1 " + std::to_string(1 + job % 4) + " 1 -1 1 1 -1 -1\n";
    const ScratchFolder folder;
    ScenarioFile file = fileToPlanWith({{"platform", "star[nodes=8]"}, {"scheduler", "easy-count"}});
    file.workload = FileReference{folder.write("log.swf", log).string()};
    RunControl control;
    const auto subject =
        std::make_shared<const PlanSubject>(calibratedSubjectOf(plainSubjectOf(file), {true, 1}, control.progress).value());
    ASSERT_TRUE(subject->isRunFixed && subject->isLongLog());

    const PlanQuestion question{.subject = subject, .observed = {{"meanWait"}}};
    const std::vector<RunRequest> requests{{}, {{{kPlanArrivals, "2"}}}, {{{kClusterNodes, "2"}}}};
    RunCache cache(1);
    cache.openFor(question);
    ASSERT_TRUE(cache.fill(*subject, requests, control.progress).ok());
    const auto waitOf = [&](const RunRequest& request) {
        return cache.value(cache.pointRuns(request.point).at(0), {"meanWait"}, question);
    };
    const auto again = simulateMeasured(subject->scenario, control);
    EXPECT_EQ(waitOf(requests[0]), again->measures.value("meanWait").value().value);
    EXPECT_GT(waitOf(requests[1]), 2 * waitOf(requests[0]));
    EXPECT_GT(waitOf(requests[2]), 2 * waitOf(requests[0]));
    EXPECT_EQ(cache.pointRuns({}).examined.at(0).timeParts.at(1).amount, waitOf(requests[0]));
}

TEST(PreliminaryAnswers, ComeBeforeTheAnswerOfACrowd) {
    const auto subject =
        std::make_shared<const PlanSubject>(plainSubjectOf(fileToPlanWith({{"workload", "labelling[items=20]"}})));
    const PlanQuestion question = labellingQuestionOf({{"accuracy", "80 %"}, {"nights", "4"}}, subject).value();
    RunCache cache(1);
    Progress progress;
    std::vector<std::string> said;
    const auto hear = [&](const LabellingPlan& plan) { said.push_back(LabellingMessages(plan).sentence().english()); };
    EXPECT_TRUE(planLabelling(question, cache, progress, hear).value().race.settled);
    EXPECT_FALSE(said.empty());
    EXPECT_THAT(said, testing::Each(StartsWith("So far: ")));
}

// Four jobs of 100 s arrive together every 1000 s. They ran on two nodes, and need four not to wait.
TEST(PreliminaryAnswers, ComeBeforeALongLogIsLearnt) {
    const ScratchFolder folder;
    const auto answerFor = [&](int jobs) {
        std::string log;
        for (int job = 0; job < jobs; ++job)
            log += std::to_string(job + 1) + " " + std::to_string(job / 4 * 1000) + (job % 4 < 2 ? " 0" : " 100") +
                   " 100 1 -1 -1 -1 -1 -1 1 1 -1 -1 -1 -1 -1 -1\n";
        const ScenarioFile file = fileToPlanWith({{"platform", "star[nodes=2]"}, {"scheduler", "fcfs"}},
                                                 loadScenarioFile(folder.write("log.swf", log).string()).value());
        const PlanKeys keys{{"goals", "p95(wait) < 10 s"}, {"vary", "nodes=2,3,4,5"}};
        const std::optional<PlanResult> first = preliminaryResultOf(plainSubjectOf(file), keys, 1, Progress());
        return first ? preliminarySentence(*first).english() : "";
    };
    EXPECT_THAT(answerFor(2000), testing::AllOf(StartsWith("So far: 4 nodes"), HasSubstr("preliminary")));
    EXPECT_EQ(answerFor(100), "");
}

}  // namespace
}  // namespace loom::test
