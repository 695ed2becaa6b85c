// Placement, queuing, stealing and the scheduler's time under the system dask, against distributed's own tests and recordings.
#include <gmock/gmock.h>

#include <algorithm>
#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>

#include "tests/sim/features/dask/dask_runs.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using nlohmann::json;
using testing::HasSubstr;
using DaskQueues = std::vector<std::vector<int>>;

DaskQueues inAnyOrder(DaskQueues queues) {
    for (std::vector<int>& queue : queues) std::sort(queue.begin(), queue.end(), std::greater<>());
    std::sort(queues.begin(), queues.end());
    return queues;
}

// The costs of the tasks that ran on each worker.
DaskQueues balanced(const json& workers, int rounds, int seed) {
    std::string queues;
    for (const json& queue : workers) {
        for (const json& cost : queue) queues += cost.dump() + " ";
        queues += "/";
    }
    const RunPtr run =
        daskRun("allowOtherWorkers=true,taskDurations=1s,stealInterval=100ms,stealRounds=" + std::to_string(rounds),
                "star[nodes=" + std::to_string(workers.size()) + ",bandwidth=100MBps]", "backlog[queues=" + queues + "]",
                json{{"seed", seed}}.dump());
    DaskQueues ran(workers.size());
    for (std::size_t i = 0; run && i < run->trace->size(); ++i) {
        const Record& record = (*run->trace)[i];
        if (record.kind != RecordKind::computeEnd) continue;
        const std::string name(run->scenario->graph->name(record.task()));
        if (name.starts_with("cost")) ran[record.a].push_back(std::stoi(name.substr(4)));
    }
    return inAnyOrder(ran);
}

json daskReference(const std::filesystem::path& path) { return json::parse(std::ifstream(path)); }

json daskVector(const std::string& id) {
    const json all = daskReference(referencePath("laws.json"))["vectors"];
    return *std::find_if(all.begin(), all.end(), [&](const json& each) { return each["id"] == id; });
}

// Which task is asked for first is a matter of hashes, so no outcome may depend on the seed.
TEST(DaskStealing, MeetsTheReferenceCases) {
    LOOM_NEEDS_SHARED("reference/programs/04-dask.json");
    const json cases = daskReference(sharedFolder() / "reference/programs/04-dask.json")["cases"];
    for (const json& each : cases)
        for (int seed = 1; seed <= 4; ++seed)
            EXPECT_EQ(balanced(each["setup"]["workers"], each["setup"]["balance_rounds"], seed),
                      inAnyOrder(each["expected"][0]["value"].get<DaskQueues>()))
                << each["id"] << ", seed " << seed;
}

// The outcomes are those of test_steal.py in distributed 2022.12.1; 2026.8.0 gives the same.
TEST(DaskStealing, MeetsTheOtherRowsOfTestBalance) {
    const std::vector<std::pair<DaskQueues, DaskQueues>> rows{
        {{{0, 0}, {0, 0, 0}, {}}, {{0, 0}, {0, 0}, {0}}},
        {{{1, 0, 2, 0}, {}, {}}, {{2, 1}, {0}, {0}}},
        {{{1, 1, 1, 1}, {}}, {{1, 1, 1}, {1}}},
        {{{4, 2, 2, 2, 2, 1, 1}, {4, 2, 1, 1}, {}, {}, {}}, {{4, 2, 2, 2}, {4, 2, 1, 1}, {2}, {1}, {1}}}};
    for (const auto& [before, after] : rows)
        for (int seed = 1; seed <= 4; ++seed)
            EXPECT_EQ(balanced(before, static_cast<int>(before.size()), seed), inAnyOrder(after));
}

// The first worker was saturated when its tasks came, and is robbed though another has more by now. So does distributed 2026.8.0.
TEST(DaskStealing, GoesByMarksThatMayBeStale) {
    EXPECT_EQ(balanced(DaskQueues{{4, 0}, {4}, {2, 1, 0}, {4, 0}, {}}, 5, 1), inAnyOrder({{4}, {4}, {2, 1, 0}, {4, 0}, {0}}));
}

TEST(DaskStealing, SaysTheLevelAndBothSidesOfItsTest) {
    const json vector = daskVector("DASK_STEAL");
    const auto asked = [](const std::string& bytes, const std::string& duration) {
        std::string queue;
        for (int i = 0; i < (duration == "1.0" ? 4 : 300); ++i) queue += "1 ";
        return daskSentence(
            *daskRun("allowOtherWorkers=true,stealInterval=0.3s,stealRounds=1," + kAtOnce + ",taskDurations=" + duration,
                     "star[nodes=2]", "backlog[bytes=" + bytes + ",queues=" + queue + "]", R"({"until": 0.4})"),
            DaskRule::stealAsked);
    };
    for (std::size_t i = 0; i < vector["inputs"]["cases"].size(); ++i) {
        const std::string sentence = asked(vector["inputs"]["cases"][i][0].dump(), vector["inputs"]["cases"][i][1].dump());
        const json& level = vector["expected"]["level"][i];
        EXPECT_TRUE(level.is_null() ? sentence.empty() : sentence.find("of level " + level.dump() + ":") != std::string::npos)
            << sentence;
    }
    EXPECT_THAT(asked("100MB", "1.0"), HasSubstr("done with it in 2 s, no later than the 3.5 s"));
}

TEST(DaskStealing, LeavesWhatIsPinnedFastOrSwitchedOff) {
    const auto steals = [](const std::string& params) {
        return systemFigure(*daskRun("stealInterval=100ms," + params, "star[nodes=2]", "backlog[queues=0 0 0 0 0 0]"), "steals");
    };
    EXPECT_GT(steals("allowOtherWorkers=true"), 0);
    EXPECT_EQ(steals("allowOtherWorkers=false"), 0);
    EXPECT_EQ(steals("allowOtherWorkers=true,stealing=false"), 0);
    EXPECT_EQ(steals("allowOtherWorkers=true,taskDurations=cost0:1us"), 0);
}

// 10 s of transfer are too much for tasks of 0.5 s, until heartbeats show that the first one runs much longer.
TEST(DaskStealing, LearnsFromTasksThatStillRun) {
    const RunPtr run = daskRun("allowOtherWorkers=true", "star[nodes=2]", "backlog[queues=10 10 10,work=100Gflop]");
    EXPECT_GT(daskFirstTime(*run, DaskRule::stealAsked), 3);
    EXPECT_LT(daskFirstTime(*run, DaskRule::stealAsked), 6);
}

TEST(DaskPlacement, GoesWhereItWouldStartFirst) {
    const json expected = daskVector("DASK_OBJ")["expected"];
    // A has four tasks for two threads and both inputs, B none and lacks 300 MB, C one and lacks 50 MB.
    const RunPtr run = checkedRun(R"({"clusterloom": 1, "system": "dask[taskDurations=busy:1s,stealing=false,replicaInterval=0]",
        "platform": {"nodes": [{"id": "A", "cores": 2}, {"id": "B", "cores": 2}, {"id": "C"}],
                     "links": {"star": {"bandwidth": "100GBps", "latency": 0}}},
        "workload": {"tasks": [{"id": "x", "work": 0, "on": ["A"]}, {"id": "y", "work": 0, "on": ["A"]},
            {"id": "hasY", "work": 0, "on": ["B"]}, {"id": "hasX", "work": 0, "on": ["C"]}, {"id": "t", "work": 0, "release": 0.3},
            {"id": "busy1", "work": 1e9, "on": ["A"], "release": 0.2}, {"id": "busy2", "work": 1e9, "on": ["A"], "release": 0.2},
            {"id": "busy3", "work": 1e9, "on": ["A"], "release": 0.2}, {"id": "busy4", "work": 1e9, "on": ["A"], "release": 0.2},
            {"id": "busy5", "work": 1e9, "on": ["C"], "release": 0.2}],
          "files": [{"id": "X", "bytes": 3e8, "producer": "x", "consumers": ["hasX", "t"]},
                    {"id": "Y", "bytes": 5e7, "producer": "y", "consumers": ["hasY", "t"]}]}})");
    ASSERT_TRUE(run);
    EXPECT_THAT(daskSentence(*run, DaskRule::bestHolder),
                HasSubstr("t goes to " + expected["choice"].get<std::string>() +
                          ": of the 3 workers that hold an input it would start it first, in " + expected["C"].dump() +
                          " s (1 s of work per thread, 50 MB to fetch); A would in 2 s."));
}

TEST(DaskQueuing, GivesEachWorkerItsSlots) {
    const json vector = daskVector("DASK_SLOTS");
    for (std::size_t i = 0; i < vector["inputs"]["nthreads"].size(); ++i) {
        const RunPtr run =
            daskRun("", "star[nodes=1,cores=" + vector["inputs"]["nthreads"][i].dump() + "]", "fork-join[width=40]");
        const double slots = vector["expected"]["slots"][i];
        EXPECT_EQ(systemFigure(*run, "slots"), slots);
        EXPECT_EQ(systemFigure(*run, "peakProcessing"), slots);
        EXPECT_EQ(systemFigure(*run, "peakQueued"), 40 - slots);
    }
}

// The peaks are those of tests/bench/dask_anomaly.py under distributed 2026.8.0.
TEST(DaskQueuing, SavesTheMemoryThatDaskAndTheClosedFormsSay) {
    for (const auto& [params, measured] : {std::pair{"saturation=1.1", 5.27e9}, {"saturation=inf", 14.12e9}}) {
        const RunPtr run =
            daskRun(params, "star[nodes=4,cores=2,bandwidth=1000Gbps]", "anomaly[load-work=250Mflop,work=500Mflop]");
        const double peak = systemFigure(*run, "peakStored");
        EXPECT_NEAR(peak / measured, 1, 0.1) << params;
        for (const ExpectedFigure& law : run->scenario->system->laws()) {
            if (law.figure.name == "peakStored") {
                EXPECT_NEAR(peak / law.figure.value, 1, 0.3) << params;
            } else if (law.figure.name == "makespan") {
                EXPECT_GE(daskSeconds(*run), law.figure.value);
            }
        }
    }
}

TEST(DaskScheduler, IsOneServerWithAWayThereAndBack) {
    const std::string times = "perTask=10ms,tell=20ms,hear=30ms,start=40ms";
    EXPECT_NEAR(daskSeconds(*daskRun(times, "star[nodes=1]", "chain[tasks=5,work=1Gflop]")), 5 * 1.1, 1e-9);
    const RunPtr many =
        daskRun("perTask=10ms,saturation=inf", "star[nodes=8]", "fork-join[width=200,work=1,join-work=1,bytes=0]");
    EXPECT_NEAR(systemFigure(*many, "schedulerSeconds"), 2.02, 1e-9);
    EXPECT_NEAR(daskSeconds(*many), 2.02, 0.05);
}

TEST(DaskScheduler, ReadsAndWritesTheFilesOfADataflow) {
    const RunPtr sort = daskRun("", "star[nodes=4,disk=100MBps]", "sort[bytes=1GB]");
    EXPECT_NEAR(systemFigure(*sort, "inputBytes"), 1e9, 1);
    EXPECT_NEAR(systemFigure(*sort, "outputBytes"), 1e9, 1);
    EXPECT_GT(systemFigure(*sort, "transferBytes"), 0.5e9);
}

std::string daskRefusal(const std::string& system, const std::string& workload = R"("chain")") {
    Result<ScenarioFile> file = parseScenario(R"({"clusterloom": 1, "platform": "star[nodes=2,memory=1GB]", "system": ")" +
                                                  system + R"(", "workload": )" + workload + "}",
                                              "s");
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file)) : file.error();
    return scenario ? "" : scenario.error().text();
}

TEST(DaskScheduler, RefusesWhatItCannotRun) {
    EXPECT_THAT(daskRefusal("dask[saturation=0]"), HasSubstr("saturation"));
    EXPECT_THAT(daskRefusal("dask[taskDurations=load:soon]"), HasSubstr("KIND:TIME"));
    EXPECT_THAT(daskRefusal("dask[replicaInterval=1ns]"), HasSubstr("at least 1 ms"));
    EXPECT_THAT(daskRefusal("dask[unmanaged=900MB]"), HasSubstr("could never start a task"));
    EXPECT_THAT(daskRefusal("dask", R"({"tasks": [{"id": "a", "work": 1, "parts": 2}]})"), HasSubstr("'parts'"));
    EXPECT_THAT(daskRefusal("dask", R"("backlog[queues=1 x]")"), HasSubstr("'x' is not a number"));
    EXPECT_THAT(daskRefusal("dask", R"("anomaly[rows=4000000]")"), HasSubstr("anomaly"));
}

}  // namespace
}  // namespace loom::test
