// Spark event logs replayed: every job takes what it took, from its first task to its last.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <map>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <string>
#include <tuple>
#include <vector>

#include "core/base/rng.h"
#include "core/features/checker/checker.h"
#include "core/features/dataflow/model/dataflow.h"
#include "core/files/runfile/load_scenario.h"
#include "core/files/runfile/run_file.h"
#include "core/scenario/editing/pseudonyms.h"
#include "core/scenario/variation.h"
#include "core/systems/system_figures.h"
#include "core/workloads/system_job.h"
#include "sim/session/session.h"
#include "tests/support/run_command.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

using LogEvent = nlohmann::json;

RunPtr replayedLog(const std::string& path, std::vector<Setting> settings = {}) {
    settings.push_back({"system", "spark"});
    Result<ScenarioFile> file = loadScenarioFile(path);
    if (file) file = ScenarioVariation(*file).with(settings);
    const Result<ScenarioPtr> scenario = file ? resolveScenario(*file) : file.error();
    RunControl control;
    const Result<RunPtr> run = scenario ? simulate(*scenario, control) : scenario.error();
    if (!run) throw std::runtime_error(run.error().text());
    EXPECT_EQ((*run)->outcome, Outcome::finished) << (*run)->failure;
    for (const Violation& violation : checkTrace(**run, 3)) ADD_FAILURE() << violation.rule << ": " << violation.text;
    return *run;
}

// s by the name of the job, from the trace alone.
std::map<std::string, double> replayedSpans(const Run& run) {
    const Dataflow& flow = **run.scenario->job->get<Dataflow>();
    const SystemTotals totals = systemTotals(*run.scenario->system, *run.trace);
    std::map<std::string, std::pair<Time, Time>> times;
    for (std::size_t s = 0; s < flow.stages.size(); ++s) {
        auto& [first, last] =
            times.try_emplace(flow.actions[flow.stages[s].action].name, Time::never(), Time::zero()).first->second;
        first = std::min(first, totals.stages[s].firstBegin);
        last = std::max(last, totals.stages[s].lastCommit);
    }
    std::map<std::string, double> spans;
    for (const auto& [name, span] : times) spans[name] = (span.second - span.first).seconds();
    return spans;
}

// Writes the log of an application whose scheduler follows no rule: any stage that can run gets the next core, some stages keep
// to one executor, attempts fail, executors come late, and jobs overlap or reuse a shuffle. Times are ms.
class InventedLog {
public:
    explicit InventedLog(std::uint64_t seed) : draw_(seed, Purpose::test, 0), old_(seed % 5 == 4) {
        add("ApplicationStart", {{"Timestamp", kZero}});
        add("EnvironmentUpdate", {{"Spark Properties", {{"spark.scheduler.mode", seed % 3 == 0 ? "FAIR" : "FIFO"}}}});
        for (int executor = 0, count = 2 + below(3); executor < count; ++executor) {
            const int cores = 1 + below(4), added = kZero + (executor == 0 ? 0 : below(3) * below(3000));
            if (!old_)
                add("ExecutorAdded", {{"Timestamp", added},
                                      {"Executor ID", std::to_string(executor)},
                                      {"Executor Info", {{"Total Cores", cores}}}});
            slots_.insert(slots_.end(), static_cast<std::size_t>(cores), {added, executor});
        }
        for (int job = 0, count = 2 + below(5), at = kZero + 100; job < count; ++job) {
            submit(job, at);
            at = below(2) == 0 ? at + below(300) : runAll() + below(2000);
        }
        runAll();
    }

    std::string text;
    std::map<std::string, std::pair<int, int>> jobs;  // first launch and last finish

private:
    static constexpr int kZero = 1'000'000;
    struct Stage {
        int job = 0, parent = -1, left = 0, length = 0;
        int ready = 0;  // of its next launch
        int end = 0;
        bool local = false;
    };

    int below(int bound) { return static_cast<int>(draw_.below(static_cast<std::uint64_t>(bound))); }
    void add(const std::string& kind, LogEvent event) {
        event["Event"] = "SparkListener" + kind;
        text += event.dump() + "\n";
    }

    void submit(int job, int at) {
        LogEvent ids = LogEvent::array(), infos = LogEvent::array();
        int parent = !old_ && !stages_.empty() && below(3) == 0 ? 0 : -1;
        for (int count = 1 + below(3); count > 0; --count) {
            const auto id = static_cast<int>(stages_.size());
            stages_.push_back({job, parent, 1 + below(25), 5 + below(4) * below(300), at + below(40), 0, below(5) == 0});
            ids.push_back(id);
            infos.push_back({{"Stage ID", id}});
            if (parent >= 0 && !old_) infos.back()["Parent IDs"] = {parent};
            parent = id;
        }
        add("JobStart", {{"Job ID", job},
                         {"Submission Time", old_ ? 0 : at},
                         {"Stage IDs", ids},
                         {"Stage Infos", infos},
                         {"Properties", {{"spark.scheduler.pool", job % 2 == 0 ? "a" : "b"}}}});
    }

    // Gives when the last task ends.
    int runAll() {
        for (;;) {
            std::tuple<int, int, std::size_t, std::size_t> next{INT32_MAX, 0, 0, 0};  // when, lot, stage, slot
            for (std::size_t s = 0; s < stages_.size(); ++s) {
                const Stage& stage = stages_[s];
                if (stage.left == 0 || (stage.parent >= 0 && stages_[stage.parent].left > 0)) continue;
                const int ready = std::max(stage.ready, stage.parent >= 0 ? stages_[stage.parent].end + 15 : 0), lot = below(100);
                for (std::size_t slot = 0; slot < slots_.size(); ++slot)
                    if (!stage.local || slots_[slot].second == 0)
                        next = std::min(next, {std::max(ready, slots_[slot].first), lot, s, slot});
            }
            if (std::get<0>(next) == INT32_MAX) return std::ranges::max(stages_, {}, &Stage::end).end;
            launch(std::get<2>(next), slots_[std::get<3>(next)], std::get<0>(next));
        }
    }

    void launch(std::size_t id, std::pair<int, int>& slot, int at) {
        Stage& stage = stages_[id];
        const int length = stage.length / 2 + 3 + below(stage.length), finish = at + length;
        const bool fails = below(15) == 0;
        add("TaskEnd",
            {{"Stage ID", id},
             {"Task End Reason", {{"Reason", fails ? "ExceptionFailure" : "Success"}}},
             {"Task Info",
              {{"Index", stage.left},
               {"Launch Time", at},
               {"Finish Time", finish},
               {"Executor ID", std::to_string(slot.second)}}},
             {"Task Metrics",
              {{"Executor Run Time", length - 2},
               {"Shuffle Read Metrics",
                {{"Remote Bytes Read", stage.parent < 0 ? 0 : 20000 * length},
                 {"Fetch Wait Time", stage.parent < 0 ? 0 : length / 4}}},
               {"Shuffle Write Metrics", {{"Shuffle Bytes Written", 20000 * length}, {"Shuffle Write Time", 1e5 * length}}}}}});
        slot.first = finish + below(4) - 1;  // a core is free before the driver has noted the end
        stage.left -= fails ? 0 : 1;
        stage.ready = fails ? finish : at + below(3);
        stage.end = std::max(stage.end, finish);
        auto& [first, last] = jobs.try_emplace("job " + std::to_string(stage.job), at, finish).first->second;
        first = std::min(first, at);
        last = std::max(last, finish);
    }

    RandomStream draw_;
    bool old_;                                // as Spark 1.2 wrote: no executors, parents or times of jobs
    std::vector<std::pair<int, int>> slots_;  // free from, executor
    std::vector<Stage> stages_;
};

// LOOM_LOGS sets how many are tried.
TEST(SparkLogs, InventedOnesAreReplayedWithinATenth) {
    const test::ScratchFolder folder;
    const char* more = std::getenv("LOOM_LOGS");
    for (std::uint64_t seed = 0; seed < (more != nullptr ? std::stoull(more) : 20); ++seed) {
        const InventedLog log(seed);
        const std::map<std::string, double> spans = replayedSpans(*replayedLog(folder.write("log", log.text).string()));
        ASSERT_EQ(spans.size(), log.jobs.size()) << "seed " << seed;
        for (const auto& [name, times] : log.jobs) {
            const double recorded = (times.second - times.first) / 1000.0;
            EXPECT_NEAR(spans.at(name), recorded, recorded / 10) << name << ", seed " << seed;
        }
    }
}

std::string loggedEnd(int stage, int index, int launch, int finish, const char* executor, const char* reason = "Success") {
    const LogEvent info{{"Index", index}, {"Launch Time", launch}, {"Finish Time", finish}, {"Executor ID", executor}};
    return LogEvent{{"Event", "SparkListenerTaskEnd"},
                    {"Stage ID", stage},
                    {"Task End Reason", {{"Reason", reason}}},
                    {"Task Info", info}}
               .dump() +
           "\n";
}

std::string loggedExecutor(const char* id, int added) {
    return LogEvent{{"Event", "SparkListenerExecutorAdded"},
                    {"Timestamp", added},
                    {"Executor ID", id},
                    {"Executor Info", {{"Total Cores", 1}}}}
               .dump() +
           "\n";
}

std::string loggedJob(int id, int at) {
    return LogEvent{
               {"Event", "SparkListenerJobStart"}, {"Job ID", id}, {"Submission Time", at}, {"Stage IDs", LogEvent::array({id})}}
               .dump() +
           "\n" +
           LogEvent{{"Event", "SparkListenerStageSubmitted"}, {"Stage Info", {{"Stage ID", id}, {"Submission Time", at}}}}
               .dump() +
           "\n";
}

double spanInLog(const std::string& text, const char* job) {
    const test::ScratchFolder folder;
    return replayedSpans(*replayedLog(folder.write("log", text).string())).at(job);
}

TEST(SparkLogs, AJobMayBeginBeforeTheEndOfTheLastIsNoted) {
    const std::string log = loggedExecutor("0", 1) + loggedJob(0, 10) + loggedJob(1, 11) + loggedEnd(0, 0, 10, 24, "0") +
                            loggedEnd(1, 0, 20, 30, "0");
    EXPECT_NEAR(spanInLog(log, "job 0"), 0.014, 1e-6);
    EXPECT_NEAR(spanInLog(log, "job 1"), 0.010, 1e-6);
}

TEST(SparkLogs, TheFirstJobWaitsForTheFirstExecutor) {
    const std::string log = loggedJob(0, 10) + loggedExecutor("0", 1000) + loggedExecutor("1", 1050) +
                            loggedEnd(0, 0, 1000, 1200, "0") + loggedEnd(0, 1, 1050, 1250, "1");
    EXPECT_NEAR(spanInLog(log, "job 0"), 0.250, 1e-6);
}

TEST(SparkLogs, AResubmittedTaskRanOnce) {
    const test::ScratchFolder folder;
    const std::string log =
        loggedExecutor("0", 1) + loggedJob(0, 10) + loggedEnd(0, 0, 10, 110, "0") + loggedEnd(0, 0, 10, 110, "0", "Resubmitted");
    EXPECT_EQ((*replayedLog(folder.write("log", log).string())->scenario->job->get<Dataflow>())->tasks, 1U);
}

TEST(SparkLogs, RealOnesAreReplayedWithinATenth) {
    LOOM_NEEDS_SHARED("data/spark");
    for (const char* name : {"rp_sql_eventlog.zstd", "udf_func_eventlog"}) {
        const RunPtr run = replayedLog((test::sharedFolder() / "data/spark" / name).string());
        const std::map<std::string, double> spans = replayedSpans(*run);
        for (const DataflowAction& job : (*run->scenario->job->get<Dataflow>())->actions) {
            const double recorded = job.recorded->lastTask - job.recorded->firstTask;
            EXPECT_NEAR(spans.at(job.name), recorded, recorded / 10) << name << ", " << job.name;
        }
    }
}

TEST(SparkLogs, SlowerLinksAndFewerExecutorsTakeLonger) {
    const test::ScratchFolder folder;
    const std::string path = folder.write("log", InventedLog(1).text).string();
    const double recorded = replayedLog(path)->trace->end().seconds();
    EXPECT_GT(replayedLog(path, {{"cluster.bandwidth", "100Mbps"}})->trace->end().seconds(), 1.2 * recorded);
    EXPECT_GT(replayedLog(path, {{"cluster.nodes", "1"}, {"cluster.cores", "1"}})->trace->end().seconds(), 1.2 * recorded);
}

TEST(SparkLogs, ASavedReplayNeedsNoLog) {
    const test::ScratchFolder folder;
    const std::string log = folder.write("log", InventedLog(2).text).string();
    const RunPtr run = replayedLog(log);
    auto nameless = std::make_shared<Scenario>(*run->scenario);
    nameless->file = fileWithoutUserNames(*nameless);
    loom::Run handedOn = *run;
    handedOn.scenario = nameless;
    const auto at = [&](const char* name) { return (folder.path() / name).string(); };
    ASSERT_TRUE(saveRun(*run, at("kept.loom")));
    ASSERT_TRUE(saveRun(handedOn, at("nameless.loom")));
    std::filesystem::remove(log);
    ASSERT_TRUE(saveRun(*run, at("late.loom")));
    for (const char* name : {"kept.loom", "nameless.loom", "late.loom"}) {
        const Result<RunPtr> loaded = loadRun(at(name));
        ASSERT_TRUE(loaded) << loaded.error().text();
        EXPECT_EQ(restoredWarning(**loaded), "") << name;
        EXPECT_EQ(replayedSpans(**loaded), replayedSpans(*run)) << name;
        EXPECT_EQ(replayedSpans(*replayedLog(at(name))), replayedSpans(*run)) << name;
    }
}

}  // namespace
}  // namespace loom
