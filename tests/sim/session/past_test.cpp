#include <algorithm>
#include <cmath>
#include <functional>
#include <sstream>
#include <stdexcept>
#include <string>
#include <vector>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/features/formats/export/write_swf.h"
#include "core/files/runfile/load_scenario.h"
#include "core/model/laws/queueing.h"
#include "core/results/trace/metrics/job_times.h"
#include "sim/features/planning/words/past_sentences.h"
#include "sim/session/session.h"
#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

using testing::Contains;
using testing::HasSubstr;

ScenarioPtr scenarioWithSettings(const ScenarioFile& base, const std::vector<Setting>& settings) {
    const Result<ScenarioFile> file = ScenarioVariation(base).with(settings);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : Result<ScenarioPtr>(file.error());
    if (!scenario) throw std::runtime_error(scenario.error().text());
    return *scenario;
}

RunPtr runOfSettings(const std::vector<Setting>& settings) {
    RunControl control;
    return simulate(scenarioWithSettings({}, settings), control, {}, RecordDetail::tasks).value();
}

PastReplay replayOfPast(const ScenarioPtr& scenario) {
    Progress progress;
    return replayPast(scenario, progress).value();
}

PastFit fitOfPast(const ScenarioPtr& scenario, const PastFitOptions& options = {}) {
    Progress progress;
    return fitPast(scenario, options, progress).value();
}

std::string fittedValue(const PastFit& fit, const std::string& path) {
    for (const FittedSetting& fitted : fit.settings)
        if (fitted.setting.path == path) return fitted.setting.value;
    return {};
}

// Logs are made by simulating known settings.
class Past : public testing::Test {
protected:
    static std::string logOf(const std::vector<Setting>& more) {
        std::vector<Setting> settings{
            {"workload", "jobs[tasks=300,capacity=24,load=0.9,time=20min,max-width=16,estimates=too-long,whole-seconds=true]"},
            {"platform.nodes", "24"},
            {"scheduler", "easy-count"}};
        settings.insert(settings.end(), more.begin(), more.end());
        return writeSwf(exportSource(runOfSettings(settings)));
    }
    ScenarioPtr scenarioOfLog(const std::string& log, const std::string& platform, const std::string& scheduler) const {
        const ScenarioFile file = loadScenarioFile(folder_.write("log.swf", log).string()).value();
        return scenarioWithSettings(file, {{"platform", platform}, {"scheduler", scheduler}});
    }
    // The log with `more(job)` seconds added to each wait.
    static std::string withLongerWaits(const std::string& log, const std::function<long(long)>& more) {
        std::istringstream lines(log);
        std::string out;
        for (std::string line, rest; std::getline(lines, line);) {
            std::istringstream fields(line);
            long job = 0, submit = 0, wait = 0;
            if (fields >> job >> submit >> wait && std::getline(fields, rest))
                line = std::to_string(job) + " " + std::to_string(submit) + " " + std::to_string(wait + more(job)) + rest;
            out += line + "\n";
        }
        return out;
    }

    test::ScratchFolder folder_;
};

TEST_F(Past, ASimulatedLogComesBackInEveryStart) {
    const PastReplay replay = replayOfPast(scenarioOfLog(logOf({}), "star[nodes=24]", "easy-count"));
    EXPECT_EQ(replay.all.startsAgree, 300u);
    EXPECT_GT(replay.all.recordedWait, 600);
    EXPECT_FALSE(replay.firstDifference);
    EXPECT_EQ(replay.use.peakCores, 24u);
    EXPECT_THAT(pastHeadline(replay), HasSubstr("ends with the recorded one; waits are right on average"));
    EXPECT_EQ(inEnglish(pastFindings(replay)), std::vector<std::string>{"300 of 300 starts agree within 1 s"});
}

// Two cores. The log has a pause of 1000 s before job 3, which takes both.
TEST_F(Past, ASmallLogGivesTheFiguresWorkedOutByHand) {
    const std::string rest = " -1 -1 -1 -1 -1 1 1 -1 -1 -1 -1 -1 -1\n";
    const std::string log = "1 500 0 1000 1" + rest + "2 500 0 2000 1" + rest + "3 600 2900 1000 2" + rest;
    const PastReplay replay = replayOfPast(scenarioOfLog(log, "star[nodes=2]", "fcfs"));
    EXPECT_EQ(pastHeadline(replay), "the simulated run ends 25 % earlier than the recorded one; waits are 34 % too short");
    ASSERT_TRUE(replay.firstDifference);
    EXPECT_EQ(replay.firstDifference->task, TaskId(2));
    ASSERT_EQ(replay.use.idle.size(), 1u);
    EXPECT_EQ(replay.use.idle[0].to - replay.use.idle[0].from, 1000);
    const std::vector<std::string> findings = inEnglish(pastFindings(replay));
    EXPECT_THAT(findings, Contains("2 of 3 starts agree within 1 s"));
    EXPECT_THAT(findings, Contains("the difference lies in waiting, not in running"));
    EXPECT_THAT(findings, Contains("jobs of 2 to 4 cores: 100 % of the difference in 33 % of the jobs"));
    EXPECT_THAT(findings, Contains(HasSubstr("looks like downtime")));
    Progress progress;
    EXPECT_THAT(fitPast(replay.run->scenario, {}, progress).error().cause, HasSubstr("at least 10 jobs"));
}

TEST_F(Past, AClusterThatIsTooSmallOrTooSlowIsFoundOut) {
    const PastReplay small = replayOfPast(scenarioOfLog(logOf({}), "star[nodes=20]", "easy-count"));
    EXPECT_THAT(pastFindings(small), Contains(HasSubstr("uses more than the cluster's 20 cores")));
    double shares = 0;
    for (const PastGroup& group : small.groups) shares += group.aspect == PastAspect::width ? group.share : 0;
    EXPECT_NEAR(shares, 1, 1e-6);
    const PastReplay fast = replayOfPast(scenarioOfLog(logOf({}), "star[nodes=24,speed=2Gf]", "easy-count"));
    EXPECT_THAT(pastHeadline(fast), HasSubstr("run times are 50 % too short"));
}

TEST_F(Past, TheFitFindsNodesSpeedAndPolicy) {
    const PastFit fit = fitOfPast(scenarioOfLog(logOf({}), "star[nodes=4,speed=2Gf]", "fcfs"));
    EXPECT_EQ(fittedValue(fit, "cluster.nodes"), "24");
    EXPECT_EQ(fittedValue(fit, "cluster.speed"), "1 Gf");
    EXPECT_EQ(fittedValue(fit, "scheduler"), "easy-count");
    EXPECT_EQ(fit.settings.size(), 3u);
    EXPECT_EQ(fit.judged.after.startsAgree, 150u);
    EXPECT_TRUE(fit.helps);
}

TEST_F(Past, TheFitFindsTheSchedulersDelays) {
    const std::string log = logOf({{"scheduler", "fcfs"}, {"scheduler.tell", "7 s"}, {"scheduler.hear", "30 s"}});
    const PastFit fit = fitOfPast(scenarioOfLog(log, "star[nodes=32]", "fcfs"), {.fixed = {"scheduler"}});
    EXPECT_EQ(fittedValue(fit, "cluster.nodes"), "24");
    EXPECT_EQ(fittedValue(fit, "scheduler.tell"), "7 s");
    EXPECT_EQ(fittedValue(fit, "scheduler.hear"), "30 s");
    EXPECT_EQ(fit.judged.after.startsAgree, 150u);
    const PastFit held =
        fitOfPast(scenarioOfLog(log, "star[nodes=32]", "fcfs"), {.fixed = {"scheduler", "scheduler.reportDelay"}});
    EXPECT_EQ(fittedValue(held, "scheduler.hear"), "");
}

// The later jobs of this log waited a day longer. The fit must not know, and more nodes only make that worse.
TEST_F(Past, TheJudgedPartHasNoSayAndCanSpeakAgainstTheFit) {
    const std::string log = logOf({});
    const PastFit plain = fitOfPast(scenarioOfLog(log, "star[nodes=18]", "easy-count"), {.threads = 1});
    const std::string changed = withLongerWaits(log, [](long job) { return job > 150 ? 86'400 : 0; });
    const PastFit fit = fitOfPast(scenarioOfLog(changed, "star[nodes=18]", "easy-count"), {.threads = 3});
    EXPECT_EQ(fittedValue(fit, "cluster.nodes"), "24");
    EXPECT_EQ(fit.settings.size(), plain.settings.size());
    EXPECT_EQ(fit.fitted.after.error, plain.fitted.after.error);
    EXPECT_TRUE(plain.helps);
    EXPECT_FALSE(fit.helps);
    EXPECT_THAT(pastFitVerdict(fit), HasSubstr("the fit does not help"));
}

TEST_F(Past, AFitDoesNotGuessItsNumberOfRuns) {
    Progress progress;
    ASSERT_TRUE(fitPast(scenarioOfLog(logOf({}), "star[nodes=24]", "easy-count"), {}, progress).ok());
    EXPECT_EQ(progress.total(), 0U);
}

TEST_F(Past, WhatIsRightOrFixedStays) {
    EXPECT_TRUE(fitOfPast(scenarioOfLog(logOf({}), "star[nodes=24]", "easy-count")).settings.empty());
    const ScenarioPtr scenario = scenarioOfLog(logOf({}), "star[nodes=26]", "fcfs");
    const PastFit fit = fitOfPast(scenario, {.fixed = {"scheduler", "cluster.nodes"}});
    EXPECT_EQ(fittedValue(fit, "scheduler") + fittedValue(fit, "cluster.nodes"), "");
    Progress progress;
    EXPECT_THAT(fitPast(scenario, {.fixed = {"cluster.node"}}, progress).error().cause, HasSubstr("cluster.nodes"));
    EXPECT_FALSE(replayPast(scenarioWithSettings({}, {}), progress).ok());
    progress.cancel();
    EXPECT_EQ(fitPast(scenario, {}, progress).error().cause, "cancelled");
    EXPECT_EQ(replayPast(scenario, progress).error().cause, "cancelled");
}

ScenarioPtr scenarioOfSharedLog(const std::string& path, const std::vector<Setting>& settings) {
    return scenarioWithSettings(loadScenarioFile((test::sharedFolder() / path).string()).value(), settings);
}

TEST_F(Past, BatsimsLogAgreesInEveryStartAndTheFitFindsItsPolicy) {
    const std::string path = "cases/batch/batsim-medium-late.csv";
    LOOM_NEEDS_SHARED(path);
    const PastReplay replay =
        replayOfPast(scenarioOfSharedLog(path, {{"platform", "star[nodes=32]"}, {"scheduler", "easy-machines"}}));
    EXPECT_EQ(replay.all.startsAgree, 801u);
    EXPECT_NEAR(replay.all.recordedWait, 9.52, 0.005);
    const PastFit fit = fitOfPast(scenarioOfSharedLog(path, {{"platform", "star[nodes=40]"}, {"scheduler", "fcfs"}}));
    EXPECT_EQ(fittedValue(fit, "cluster.nodes"), "32");
    EXPECT_EQ(fittedValue(fit, "scheduler"), "easy-machines");
    EXPECT_EQ(fit.judged.after.startsAgree, 401u);
}

TEST_F(Past, ALogWithoutSubmissionsHasNoWaitsToCompare) {
    const PastReplay replay =
        replayOfPast(scenarioOfLog("job,start,end,cores\n1,0,100,2\n2,20,300,2\n", "star[nodes=2]", "fcfs"));
    EXPECT_FALSE(compareWithPast(*replay.run));
    EXPECT_THAT(pastHeadline(replay).english(), testing::Not(HasSubstr("waits")));
    EXPECT_THAT(pastFindings(replay), Contains(HasSubstr("no job of the log waited, or it does not say so")));
}

TEST_F(Past, RealLogsWithoutWaitsOrWithoutStartsSaySo) {
    LOOM_NEEDS_SHARED("data");
    EXPECT_FALSE(hasPast(*scenarioOfSharedLog("data/swf/NASA-iPSC-1993-3-first228.swf", {})));
    const PastReplay blast = replayOfPast(scenarioOfSharedLog("data/wfformat/blast-chameleon-small-001.json", {}));
    EXPECT_EQ(blast.recordedSpan, 1279.3);
    EXPECT_THAT(pastHeadline(blast), HasSubstr("earlier than the recorded one"));
    EXPECT_THAT(pastFindings(blast), Contains(HasSubstr("only the ends are compared")));
}

// Runs are independent, their jobs are not: the standard error is that of the runs' means. The first jobs find the queue empty.
TEST(DrawnQueue, WaitsOfMMcAreThoseOfErlangC) {
    constexpr int kRuns = 20, kWarmUp = 200;
    const laws::QueueMeasures law = laws::mmc(3, 1, 4);
    std::vector<double> means, shares;
    for (int seed = 1; seed <= kRuns; ++seed) {
        const std::vector<JobTime> jobs =
            jobTimes(*runOfSettings({{"workload", "jobs[tasks=2500,capacity=4,load=0.75,width=1,time=1s,times=exponential]"},
                                     {"scheduler", "fifo"},
                                     {"seed", std::to_string(seed)}}));
        double sum = 0, waited = 0;
        for (std::size_t i = kWarmUp; i < jobs.size(); ++i) sum += jobs[i].wait, waited += jobs[i].wait > 0 ? 1 : 0;
        means.push_back(sum / static_cast<double>(jobs.size() - kWarmUp));
        shares.push_back(waited / static_cast<double>(jobs.size() - kWarmUp));
    }
    for (const auto& [values, expected] : {std::pair(means, law.queueTime), {shares, law.waitProbability}}) {
        double mean = 0, squares = 0;
        for (const double value : values) mean += value / kRuns;
        for (const double value : values) squares += (value - mean) * (value - mean);
        EXPECT_NEAR(mean, expected, 3 * std::sqrt(squares / (kRuns - 1) / kRuns));
    }
}

TEST(DrawnQueue, WideJobsSpanTheNodesOfEachPlatformAndFollowTheScenariosBeginning) {
    const ScenarioPtr wide = scenarioWithSettings({}, {{"workload", "jobs[tasks=5,width=4,weekend=0]"}, {"platform.cores", "4"}});
    EXPECT_EQ(wide->graph->cores(TaskId(0)), 4u);
    ScenarioFile file = wide->file;
    file.platform = parseSpec("star[nodes=4]").value();
    file.begins = parseWallTime("Sun 0:00").value();
    EXPECT_GE(resolveScenario(file, *wide).value()->graph->release(TaskId(0)), kSecondsInDay);
    file.begins.reset();
    EXPECT_EQ(resolveScenario(file, *wide).value()->graph->terms(TaskId(0)).parts, 4u);
}

}  // namespace
}  // namespace loom
