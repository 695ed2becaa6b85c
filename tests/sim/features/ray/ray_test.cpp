// The system ray: the measured cases, and each mechanism.
#include <gmock/gmock.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "core/scenario/scenario.h"
#include "tests/sim/features/ray/ray_runs.h"
#include "tests/support/shared_data.h"

namespace loom::test {
namespace {

using nlohmann::json;
using testing::ElementsAre;
using testing::HasSubstr;

const std::string kRayMachine = "star[nodes=1,cores=64]";

double rayFigure(const std::string& workload, const char* name) { return systemFigure(*rayRun("", kRayMachine, workload), name); }

void expectRayCase(const std::string& id, std::size_t which, double value) {
    const json cases = json::parse(std::ifstream(referencePath("programs/ray.json")))["cases"];
    const json expected =
        (*std::find_if(cases.begin(), cases.end(), [&](const json& each) { return each["id"] == id; }))["expected"][which];
    const json& tolerance = expected["tolerance"];
    if (!tolerance.contains("range")) {
        EXPECT_NEAR(value / expected["value"].get<double>(), 1, tolerance["rel"].get<double>()) << id;
        return;
    }
    EXPECT_GE(value, tolerance["range"][0].get<double>()) << id;
    EXPECT_LE(value, tolerance["range"][1].get<double>()) << id;
}

TEST(RayCases, MeetTheMeasurements) {
    const double task = rayFigure("remote-tasks[count=200,window=1]", "roundTrip");
    expectRayCase("RAY-1", 0, task * 1e3);
    expectRayCase("RAY-1", 1, rayFigure("remote-tasks", "timePerTask") * 1e3);
    expectRayCase("RAY-2", 0, rayFigure("remote-tasks[count=5000]", "driverTime") * 200);  // the time is linear in the tasks
    const double shared = raySeconds(*rayRun("", "star[nodes=51,bandwidth=10Gbps]", "shared-object[receivers=50]"));
    expectRayCase("RAY-3", 0, shared);
    expectRayCase("RAY-6", 0, rayFigure("actor-calls[window=1]", "roundTrip") / task);
    expectRayCase("RAY-6", 1, rayFigure("placement-groups", "groupsPerSecond"));
}

TEST(RayCases, MeetTheirClosedForms) {
    for (const char* workload :
         {"remote-tasks[count=100,window=1,time=2ms]", "actor-calls[count=500,window=1]", "placement-groups"}) {
        const RunPtr run = rayRun("version=2.9", kRayMachine, workload);
        for (const ExpectedFigure& law : run->scenario->system->laws()) {
            if (law.figure.name != "roundTrip" && law.figure.name != "groupsPerSecond") continue;
            EXPECT_NEAR(systemFigure(*run, law.figure.name) / law.figure.value, 1, 0.02) << workload;
        }
    }
}

TEST(RayStoreMemory, IsSlowOnlyWhenItIsUsedForTheFirstTime) {
    const auto secondsOf = [](const std::string& firstRate, const std::string& puts) {
        return raySeconds(*rayRun("objectStore=20GB,putRate=10GB/s,firstPutRate=" + firstRate, kRayMachine, puts));
    };
    const std::string kept = "puts[count=10,bytes=1GB,keep=true]", freed = "puts[count=10,bytes=200MB]";
    EXPECT_NEAR(secondsOf("2GB/s", kept) - secondsOf("10GB/s", kept), (10e9 - 0x1p30) * (1 / 2e9 - 1 / 10e9), 1e-3);
    EXPECT_EQ(secondsOf("2GB/s", freed), secondsOf("10GB/s", freed));
}

// The vector RAY_HYBRID: actors hold the shares of the nodes.
TEST(RayLeases, FollowTheHybridPolicy) {
    const auto nodeAt = [](const std::string& local) {
        return rayNodes(*rayRun("", "star[nodes=3,cores=20]",
                                R"({"functions": [{"name": "f"}], "actors": [
            {"name": "A", "on": "n0", "cpus": )" +
                                    local + R"(}, {"name": "B", "on": "n1", "cpus": 4}, {"name": "C", "on": "n2", "cpus": 12}],
            "calls": [{"start": "A"}, {"start": "B"}, {"start": "C"}, {"compute": 1}, {"call": "f"}, {"get": "f"}]})"),
                        "f");
    };
    EXPECT_THAT(nodeAt("9"), ElementsAre(0));
    EXPECT_THAT(nodeAt("14"), ElementsAre(1));
}

TEST(RayLeases, PackToHalfThenSpread) {
    EXPECT_THAT(rayNodes(*rayRun("", "star[nodes=2,cores=4]", "remote-tasks[count=4,time=1s]"), "task"), ElementsAre(0, 0, 1, 1));
    EXPECT_THAT(rayNodes(*rayRun("", "star[nodes=3,cores=4]", "remote-tasks[count=3,time=1s,strategy=spread]"), "task"),
                ElementsAre(0, 1, 2));
    EXPECT_THAT(rayNodes(*rayRun("headWorks=false", "star[nodes=2,cores=4]", "remote-tasks[count=2]"), "task"),
                ElementsAre(1, 1));
}

TEST(RayLeases, AreReusedUntilTheyExpire) {
    const RunPtr run = rayRun("", "star[nodes=1,cores=1]", "remote-tasks[count=12,time=200ms]");
    EXPECT_EQ(systemFigure(*run, "leases"), 4);
    EXPECT_EQ(systemFigure(*run, "leaseReuses"), 8);
    EXPECT_THAT(raySentence(*run, RayRule::queuedAtOwner), HasSubstr("10 lease requests are open"));
}

TEST(RayLeases, AreRejectedOnlyOnAStaleView) {
    const std::string workload = "remote-tasks[count=30,clients=4,time=30ms,variation=1]";
    EXPECT_GT(systemFigure(*rayRun("", "star[nodes=6,cores=2]", workload), "rejections"), 0);
    EXPECT_EQ(systemFigure(*rayRun("viewDelay=0", "star[nodes=6,cores=2]", workload), "rejections"), 0);
}

TEST(RayLeases, GoToTheArgumentsAndKeepOffGpus) {
    const std::string program = R"({"functions": [{"name": "make", "on": "n2", "bytes": "1 GB"}, {"name": "use"}],
                                    "calls": [{"call": "make"}, {"call": "use", "args": "make"}]})";
    EXPECT_THAT(rayNodes(*rayRun("", "star[nodes=3]", program), "use"), ElementsAre(2));
    EXPECT_THAT(rayNodes(*rayRun("locality=false", "star[nodes=3]", program), "use"), ElementsAre(0));
    const RunPtr run = rayRun(
        "",
        R"({"nodes": [{"id": "a", "cores": 4, "accelerators": [{"kind": "gpu", "count": 1, "speed": "1 Tf"}]}, {"id": "b"}],
            "links": {"star": {"bandwidth": "1 Gbps"}}})",
        R"({"functions": [{"name": "plain"}, {"name": "gpu", "gpus": 0.5, "time": 1}],
                                  "calls": [{"call": "plain"}, {"call": "gpu", "count": 4}]})");
    EXPECT_THAT(rayNodes(*run, "plain"), ElementsAre(1));
    EXPECT_NEAR(raySeconds(*run), 2, 0.05);
}

TEST(RayTasks, GiveTheirCpusBackWhileTheyWait) {
    // Three calls on one core, and two new processes.
    const RunPtr run = rayRun("workerCap=false", "star[nodes=1,cores=1]", "fib[n=2]");
    EXPECT_NEAR(raySeconds(*run), 3.5, 0.02);
    EXPECT_EQ(systemFigure(*run, "blockedGets"), 1);
    // The second task of a depth is one more than the core holds.
    const std::string tree = "tree-search[depth=2,branching=2,time=0]";
    EXPECT_THAT(raySentence(*rayRun("", "star[nodes=1,cores=1]", tree), RayRule::awaitsCap), HasSubstr("for up to 1 s"));
    EXPECT_EQ(raySentence(*rayRun("workerCap=false", "star[nodes=1,cores=1]", tree), RayRule::awaitsCap), "");
}

TEST(RayTasks, RunGraphsDataflowsAndVertexJobs) {
    for (const char* workload : {"montage", "cholesky[tiles=4]", "sort[bytes=1GB]", "pagerank", "jobs[tasks=30,width=1]"})
        EXPECT_EQ(rayRun("", "star[nodes=4,cores=2]", workload)->outcome, Outcome::finished) << workload;
}

TEST(RayActors, HoldTheirResourcesAndTakeCallsInTurn) {
    EXPECT_NEAR(raySeconds(*rayRun("", kRayMachine, "actor-calls[count=8,time=1s,actors=2]")), 4, 0.02);
    EXPECT_NEAR(raySeconds(*rayRun("", kRayMachine, "actor-calls[count=8,time=1s,concurrency=4]")), 2, 0.02);
    const RunPtr stuck = rayRun("", "star[nodes=1,cores=1]", "actor-calls[count=2,actors=2,cpus=1]");
    EXPECT_EQ(stuck->outcome, Outcome::stuck);
    EXPECT_THAT(stuck->failure, HasSubstr("Actor#1 waits for resources"));
    EXPECT_EQ(stuck->scenario->graph->kindCount(), 2U);
}

TEST(RayActors, KeepTheOrderOfACaller) {
    const RunPtr run = rayRun("", kRayMachine,
                              R"({"functions": [{"name": "slow", "time": 1}, {"name": "m", "time": 1}], "actors": [{"name": "A"}],
        "calls": [{"start": "A"}, {"call": "slow"}, {"call": "m", "actor": "A", "args": "slow"}, {"call": "m", "actor": "A"}]})");
    EXPECT_NEAR(raySeconds(*run), 3, 0.02);
    EXPECT_EQ(rayRecords(*run, RayRule::awaitsOrder).size(), 1U);
}

TEST(RayActors, RestartIfTheyMay) {
    const std::string crash = R"({"failures": {"crashes": [{"node": "n1", "at": 1.5, "repair": 1}]}})";
    const RunPtr run = rayRun("headWorks=false", "star[nodes=2]", "actor-calls[count=3,time=1s,restarts=1]", crash);
    EXPECT_NEAR(raySeconds(*run), 4.5, 0.05);
    EXPECT_EQ(systemFigure(*run, "actorRestarts"), 1);
    EXPECT_THAT(rayRun("headWorks=false", "star[nodes=2]", "actor-calls[count=3,time=1s]", crash)->failure,
                HasSubstr("ActorDiedError"));
}

TEST(RayStore, SpillsRestoresAndFrees) {
    const std::string node = "star[nodes=1,disk=100MBps]";
    const RunPtr kept = rayRun("objectStore=1GB", node, "puts[count=10,bytes=200MB,keep=true,gets=1]");
    EXPECT_GE(systemFigure(*kept, "spillBytes"), 1e9);
    EXPECT_GE(systemFigure(*kept, "unspillBytes"), 1e9);
    EXPECT_LE(systemFigure(*kept, "peakObjectStore"), 1e9);
    EXPECT_EQ(systemFigure(*rayRun("objectStore=1GB", node, "puts[count=10,bytes=200MB]"), "spillBytes"), 0);
    const RunPtr large = rayRun("objectStore=1GB", node, "puts[count=1,bytes=2GB]");
    EXPECT_EQ(systemFigure(*large, "fallbacks"), 1);
    EXPECT_GT(raySeconds(*large), 2);
    EXPECT_EQ(systemFigure(*rayRun("", node, "remote-tasks[count=1,bytes=100KiB]"), "peakObjectStore"), 0);
    EXPECT_EQ(systemFigure(*rayRun("", node, "remote-tasks[count=1,bytes=101KiB]"), "peakObjectStore"), 101 * 1024);
}

TEST(RayGroups, PlaceAllBundlesOrNone) {
    const auto nodesOf = [](const std::string& shape) {
        std::vector<std::uint32_t> nodes;
        for (const Record& record :
             rayRecords(*rayRun("", "star[nodes=3,cores=2]", "placement-groups[count=1,cpus=1,actors=true," + shape + "]"),
                        RayRule::bundlePlaced))
            nodes.push_back(record.a);
        return nodes;
    };
    EXPECT_THAT(nodesOf("bundles=3,strategy=PACK"), ElementsAre(0, 0, 1));
    EXPECT_THAT(nodesOf("bundles=4,strategy=SPREAD"), ElementsAre(0, 1, 2, 0));
    EXPECT_THAT(nodesOf("bundles=2,strategy=STRICT_PACK"), ElementsAre(0, 0));
    EXPECT_THAT(nodesOf("bundles=3,strategy=STRICT_PACK"), ElementsAre());
    EXPECT_THAT(rayRun("", "star[nodes=3]", "placement-groups[count=1,bundles=4,strategy=STRICT_SPREAD]")->failure,
                HasSubstr("is pending"));
    const RunPtr late = rayRun("", "star[nodes=1,cores=2]",
                               R"({"functions": [{"name": "f", "time": 1}], "groups": [{"name": "g", "bundles": [{"cpus": 2}]}],
        "calls": [{"call": "f"}, {"compute": 0.1}, {"reserve": "g"}, {"call": "f", "group": "g", "count": 4}]})");
    EXPECT_NEAR(raySeconds(*late), 3.1, 0.05);
}

const std::string kRayLostNode = R"({"failures": {"crashes": [{"node": "n1", "at": 5}]}})";

std::string rayChain(const std::string& retries) {
    return R"({"functions": [{"name": "step", "time": 1, "bytes": "1 MB", "on": "n1", "soft": true, "maxRetries": )" + retries +
           R"(}],
        "calls": [{"call": "step"}, {"repeat": 2, "calls": [{"call": "step", "args": "step"}]}, {"compute": 6}, {"get": "step"}]})";
}

TEST(RayFailures, ReconstructByLineage) {
    const RunPtr run = rayRun("", "star[nodes=2]", rayChain("-1"), kRayLostNode);
    EXPECT_EQ(systemFigure(*run, "reconstructions"), 3);
    EXPECT_NEAR(raySeconds(*run), 5 + 15 + 3, 0.05);
    EXPECT_NEAR(raySeconds(*rayRun("version=2.0", "star[nodes=2]", rayChain("1"), kRayLostNode)), 5 + 30 + 3, 0.05);
    EXPECT_THAT(rayRun("", "star[nodes=2]", rayChain("0"), kRayLostNode)->failure, HasSubstr("ObjectLostError"));
    EXPECT_THAT(raySentence(*rayRun("lineageBytes=1500", "star[nodes=2]", rayChain("1"), kRayLostNode), RayRule::lostLineage),
                HasSubstr("evicted"));
    const RunPtr hung =
        rayRun("", "star[nodes=2]", rayChain("1"), R"({"failures": {"pauses": [{"node": "n1", "at": 5, "duration": 500}]}})");
    EXPECT_NEAR(raySeconds(*hung), 5 + 65 + 3, 0.05);
}

TEST(RayFailures, EndWhatAnOwnerOwns) {
    const std::string functions =
        R"("functions": [{"name": "child", "time": 30, "on": "n0"}, {"name": "early", "bytes": "1 MB", "on": "n0"},
        {"name": "waits", "on": "n1", "soft": true, "calls": [{"call": "child"}, {"get": "child"}]},
        {"name": "gives", "on": "n1", "calls": [{"call": "early"}], "gives": "early"}])";
    const RunPtr run =
        rayRun("", "star[nodes=2]", "{" + functions + R"(, "calls": [{"call": "waits"}, {"get": "waits"}]})", kRayLostNode);
    EXPECT_EQ(systemFigure(*run, "diedWithOwner"), 1);
    EXPECT_NEAR(raySeconds(*run), 5 + 15 + 2 * 0.5 + 30, 0.05);  // parent and child need new processes
    const std::string borrows =
        "{" + functions + R"(, "calls": [{"call": "gives"}, {"get": "gives"}, {"compute": 30}, {"get": "gives"}]})";
    EXPECT_EQ(rayRun("", "star[nodes=2]", borrows)->outcome, Outcome::finished);
    EXPECT_THAT(rayRun("", "star[nodes=2]", borrows, kRayLostNode)->failure, HasSubstr("OwnerDiedError"));
    EXPECT_THAT(rayRun("head=n1", "star[nodes=2]", borrows, kRayLostNode)->failure, HasSubstr("the head n1 is gone"));
}

TEST(RayFailures, RetryCrashesButNotExceptions) {
    const std::string errors = R"({"failures": {"taskErrors": [{"tasks": "task", "times": 2}]}})";
    EXPECT_EQ(systemFigure(*rayRun("", kRayMachine, "remote-tasks[count=1]", errors), "retries"), 2);
    EXPECT_EQ(systemFigure(*rayRun("taskErrors=retried-exception", kRayMachine, "remote-tasks[count=1]", errors), "retries"), 2);
    EXPECT_THAT(rayRun("maxRetries=1", kRayMachine, "remote-tasks[count=1]", errors)->failure, HasSubstr("WorkerCrashedError"));
    EXPECT_THAT(rayRun("taskErrors=exception", kRayMachine, "remote-tasks[count=1]", errors)->failure, HasSubstr("RayTaskError"));
}

TEST(RayFailures, KillTheNewestWorkerForMemory) {
    const std::string node = "star[nodes=1,cores=2,memory=10GB]";
    const RunPtr run = rayRun("", node, "remote-tasks[count=2,time=1s,uses=6GB]");
    EXPECT_THAT(raySentence(*run, RayRule::memoryKill), HasSubstr("task#1: 12 GB are in use, above 9.5 GB"));
    EXPECT_NEAR(raySeconds(*run), 0.25 + 1 + 1, 0.02);
    EXPECT_THAT(rayRun("", node, "remote-tasks[count=1,time=1s,uses=11GB]")->failure, HasSubstr("OutOfMemoryError"));
}

TEST(RayAutoscaling, LeavesTheHeadUp) {
    const RunPtr run = rayRun("", "star[nodes=3,cores=2]", "remote-tasks[count=2,time=20s]", R"({"autoscaler": "queue"})");
    EXPECT_NEAR(raySeconds(*run), 20, 0.1);
}

TEST(RayAutoscaling, KeepsNodesWithActorsOrPrimaryCopies) {
    const auto run = [](const std::string& workload) {
        return rayRun("", "star[nodes=3,cores=2]", workload, R"({"autoscaler": "queue[initial=2]"})");
    };
    const RunPtr actor = run(R"({"functions": [{"name": "m"}], "actors": [{"name": "A", "on": "n1"}],
        "calls": [{"start": "A"}, {"compute": "1 h"}, {"call": "m", "actor": "A"}, {"get": "m"}]})");
    EXPECT_TRUE(rayRecords(*actor, RayRule::actorDead).empty());
    const RunPtr copy = run(R"({"functions": [{"name": "f", "on": "n1", "bytes": "1 MB"}],
        "calls": [{"call": "f"}, {"compute": "1 h"}, {"get": "f"}]})");
    EXPECT_TRUE(rayRecords(*copy, RayRule::reconstructed).empty());
}

std::string rayRefusal(const std::string& workload) {
    Result<ScenarioFile> file = parseScenario(rayScenario("", "star[nodes=2]", workload), "scenario");
    const Result<ScenarioPtr> scenario = file ? resolveScenario(std::move(*file)) : file.error();
    return scenario ? "" : scenario.error().text();
}

TEST(RemoteCalls, AreRefusedWithPlaceAndCause) {
    EXPECT_THAT(rayRefusal(R"({"calls": [{"call": "f"}]})"), HasSubstr("calls[0]: there is no function 'f'"));
    EXPECT_THAT(rayRefusal(R"({"calls": [{"get": "x", "bytes": 1}]})"),
                HasSubstr("calls[0].bytes: cannot be combined with 'get'"));
    EXPECT_THAT(rayRefusal(R"({"calls": [{"put": "x"}, {"kill": "x"}]})"), HasSubstr("'x' names objects, not actors"));
    EXPECT_THAT(rayRefusal(R"({"functions": [{"name": "f", "calls": [{"call": "f"}]}], "calls": [{"call": "f"}]})"),
                HasSubstr("functions[0].calls[0]: calls are nested"));
    EXPECT_THAT(rayRefusal("remote-tasks[cpus=99]"), HasSubstr("asks for 99 CPUs"));
    EXPECT_THAT(rayRefusal("tree-search[depth=30]"), HasSubstr("tasks"));
}

TEST(RemoteCalls, AreWrittenBackAndRunUnderSchedulers) {
    const Result<ScenarioFile> file = parseScenario(rayScenario("", "star", rayChain("-1")), "scenario");
    ASSERT_TRUE(file);
    EXPECT_TRUE(*parseScenario(formatScenario(*file), "again") == *file);
    const auto under = [](const std::string& workload) {
        return raySeconds(
            *checkedRun(R"({"clusterloom": 1, "platform": "star[nodes=1,cores=8]", "workload": ")" + workload + "\"}"));
    };
    EXPECT_NEAR(under("fib[n=4]"), 4, 1e-6);
    EXPECT_NEAR(under("actor-calls[count=3,clients=2,time=1s]"), 6, 1e-6);
}

}  // namespace
}  // namespace loom::test
