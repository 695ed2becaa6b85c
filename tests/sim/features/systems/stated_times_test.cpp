// A stated computing time holds at the reference speed, under every system.
#include <gtest/gtest.h>

#include "core/files/runfile/revised_models.h"
#include "core/model/record/trace.h"
#include "core/scenario/scenario.h"
#include "sim/session/session.h"

namespace loom::test::stated_times_test {

struct Work {
    std::string system, workload;
};

RunPtr runOn(const Work& work, const std::string& platform, ModelRevision revision = ModelRevision::current) {
    ScenarioFile file = parseScenario(R"({"clusterloom": 1, "system": ")" + work.system + R"(", "workload": ")" + work.workload +
                                          R"(", "platform": )" + platform + "}",
                                      "")
                            .value();
    file.modelRevision = revision;
    RunControl control;
    return simulate(resolveScenario(file).value(), control).value();
}

std::string starOf(const std::string& speeds) { return "\"star[nodes=4,latency=0,speeds=" + speeds + "]\""; }
double endOf(const RunPtr& run) { return run->totals.lastCommit.seconds(); }

const std::string kTraining = "training[forward=1s,weights=1,steps=2]";

TEST(StatedTimes, ShrinkWithSpeedExceptInRunsOfVersion18) {
    const Work works[]{{"ddp", kTraining},
                       {"parameter-server", kTraining},
                       {"megatron", kTraining},
                       {"federated", kTraining},
                       {"mpi", "collective[compute=10s]"},
                       {"pregel[vertexTime=1s,barrier=0]", "pagerank[graph=ring,vertices=48,iterations=2]"},
                       {"streaming", "stream[rate=1M,duration=10s]"},
                       {"serving", "inference[time=10s,batchTime=1s,count=1,rate=1000]"}};
    for (const Work& work : works) {
        SCOPED_TRACE(work.system);
        const double usual = endOf(runOn(work, starOf("1Gf")));
        EXPECT_NEAR(endOf(runOn(work, starOf("2Gf"))), usual / 2, 0.005 * usual);
        for (const char* speeds : {"10Gf;1Gf;1Gf;1Gf", "1Gf;10Gf;1Gf;1Gf"})
            EXPECT_LE(endOf(runOn(work, starOf(speeds))), 1.001 * usual);
        const RunPtr former = runOn(work, starOf("2Gf"), ModelRevision::version18);
        EXPECT_NEAR(endOf(former), endOf(runOn(work, starOf("1Gf"), ModelRevision::version18)), 0.005 * usual);
        EXPECT_TRUE(hasFormerModels(*former->scenario));
    }
}

TEST(StatedTimes, RunsOfVersion18KeepTheirFingerprints) {
    const auto fingerprintOf = [](const Work& work) {
        const std::string failures = R"(, "failures": {"partitions": [{"groups": [["n1"], ["*"]], "at": 70, "duration": 130}]})";
        return fingerprint(*runOn(work, starOf("2Gf;3Gf") + failures, ModelRevision::version18)->trace);
    };
    EXPECT_EQ(fingerprintOf({"streaming", "stream[rate=30k,duration=5min,keys=12]"}), "a52c16e71cacc79b");
    EXPECT_EQ(fingerprintOf({"federated", "training[steps=20]"}), "883087107f1f4d35");
    EXPECT_EQ(fingerprintOf({"mpi", "collective[compute=1s]"}), "d3238c5558da623d");
}

TEST(StatedTimes, OfTrainingHoldOnTheGpuOrAtTheGivenSpeed) {
    EXPECT_NEAR(endOf(runOn({"ddp", kTraining}, R"("gpu-cluster[gpu=a100]")")), 6, 0.01);
    EXPECT_NEAR(endOf(runOn({"ddp", kTraining}, R"("gpu-cluster[gpu=a100,speed=156Tf]")")), 12, 0.01);
    const RunPtr given = runOn({"ddp", "training[forward=1s,weights=1,steps=2,speed=50Gf]"}, starOf("50Gf"));
    EXPECT_NEAR(endOf(given), 6, 0.01);
    EXPECT_EQ(given->scenario->warnings.size(), 0U);
    EXPECT_EQ(runOn({"ddp", kTraining}, starOf("50Gf"))->scenario->warnings.size(), 1U);
}

TEST(StatedTimes, ATransformerIsAsFastWhicheverGpuIsSlow) {
    const auto secondsAt = [](const std::string& first, const std::string& second) {
        const std::string gpu = R"(", "labels": ["a100"], "speed": ")";
        return endOf(runOn({"megatron[data=2]", "transformer[weights=1B,batch=2,steps=1]"},
                           R"({"links": {"star": {"bandwidth": "1000TBps"}}, "nodes": [{"id": "a)" + gpu + first +
                               R"("}, {"id": "b)" + gpu + second + "\"}]}"));
    };
    const double usual = secondsAt("312Tf", "312Tf");
    EXPECT_NEAR(secondsAt("156Tf", "312Tf"), 2 * usual, 0.01 * usual);
    EXPECT_NEAR(secondsAt("312Tf", "156Tf"), 2 * usual, 0.01 * usual);
    EXPECT_NEAR(secondsAt("624Tf", "312Tf"), usual, 0.01 * usual);
}

TEST(StatedTimes, OfCircuitsShrinkWithTheSpeedOfTheQpu) {
    const auto secondsAt = [](const std::string& speed) {
        return endOf(runOn(
            {"quantum[wait=0]", "variational[iterations=1,classical=0]"},
            R"({"links": {"star": {"bandwidth": "1Gbps"}}, "nodes": [{"id": "h"}, {"id": "q", "labels": ["qpu"], "speed": ")" +
                speed + "\"}]}"));
    };
    EXPECT_NEAR(secondsAt("2Gf"), secondsAt("1Gf") / 2, 0.01);
}

}  // namespace loom::test::stated_times_test
