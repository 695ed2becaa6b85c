// What Raft's servers come to, against the formulas beside it.
#include <gtest/gtest.h>

#include "tests/sim/features/programs/host/program_run.h"

namespace loom::test {
namespace {

// Every server crashes now and then, mostly alone.
ScenarioPtr restlessServers(const std::string& servers) {
    std::string failures;
    for (int i = 0; i < 5; ++i)
        failures += std::string(i == 0 ? "" : ",") + R"({"nodes": "n)" + std::to_string(i) + R"(", "mttf": 60, "mttr": 0.7})";
    return scenarioOf(R"({"clusterloom": 1, "seed": 3, "until": 8000, "platform": "star[nodes=6,latency=2.5ms]", "programs": [
        {"name": "log", "run": "raft[)" +
                      servers + R"(]", "on": ["n0", "n1", "n2", "n3", "n4"]},
        {"name": "client", "run": "raft-client[to=log,count=2000,every=200ms]", "on": ["n5"]}],
        "failures": {"random": [)" +
                      failures + "]}}");
}

double lawOf(const Scenario& scenario, const std::string& name) {
    const ProgramInstance& servers = scenario.population->programs[0];
    for (const ExpectedFigure& each : servers.program->laws(*scenario.population, servers, *scenario.platform))
        if (each.figure.name == name) return each.figure.value;
    throw std::invalid_argument("no law is called " + name);
}

TEST(RaftFigures, AgreeWithTheFormulas) {
    for (const char* servers : {"preset=paper,sync=10ms", "preset=etcd,sync=5ms,electionTimeout=300ms"}) {
        const ScenarioPtr scenario = restlessServers(servers);
        const RunPtr run = played(scenario, RecordDetail::none);
        const auto figure = [&](const char* name) { return figureOf(*run, name); };
        EXPECT_GT(figure("elections"), 80) << servers;
        EXPECT_NEAR(figure("median commit latency"), lawOf(*scenario, "median commit latency"), 1e-5) << servers;
        EXPECT_NEAR(figure("election time"), lawOf(*scenario, "election time"), 0.08 * figure("election time")) << servers;
        EXPECT_NEAR(figure("split votes"), lawOf(*scenario, "split votes"), 0.05) << servers;
        EXPECT_LT(figure("time without a leader"), 80) << servers;
    }
}

// Ongaro 2014, chapter 9: 3 of 5 servers and a latency of 0.15 of the range of timeouts.
TEST(RaftFigures, TheFormulaCountsTheServersThatRun) {
    const ScenarioPtr scenario = scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=5,latency=15ms]", "until": 3,
        "programs": [{"name": "log", "run": "raft[preset=paper,electionTimeout=200ms,sync=0]"}],
        "failures": {"crashes": [{"node": "n3", "at": 0}, {"node": "n4", "at": 0}]}})");
    EXPECT_NEAR(lawOf(*scenario, "split votes"), 0.386, 0.001);
}

// Ongaro and Ousterhout 2014, figure 4: only its timeout ends a candidate's term, so there are 10 s / 150 ms elections.
TEST(RaftFigures, ACandidateOfThePaperWaitsForItsTimeout) {
    const ScenarioPtr scenario = scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=5,latency=5ms]", "until": 10,
        "programs": [{"name": "log", "run": "raft[preset=paper,electionTimeout=150ms,electionTimeoutMax=150ms]"}]})");
    EXPECT_EQ(figureOf(*played(scenario, RecordDetail::none), "elections"), 66);
}

// With three servers of hashicorp/raft 1.1.2 a new leader took 2.9 s on average. Timers that heartbeats restart would give 1.3 s.
TEST(RaftFigures, HashicorpNoticesALostLeaderLate) {
    std::string crashes;
    for (int i = 1; i < 60; ++i)
        crashes += std::string(i == 1 ? "" : ",") + R"({"repair": 8, "node": "n)" + std::to_string(i % 3) + R"(", "at": )" +
                   std::to_string(20 * i) + "}";
    const ScenarioPtr scenario = scenarioOf(R"({"clusterloom": 1, "platform": "star[nodes=3]", "until": 1200,
        "programs": [{"name": "log", "run": "raft[preset=hashicorp]"}], "failures": {"crashes": [)" +
                                            crashes + "]}}");
    const double seconds = figureOf(*played(scenario, RecordDetail::none), "election time");
    EXPECT_GT(seconds, 1.7);
    EXPECT_LT(seconds, 3.3);
}

}  // namespace
}  // namespace loom::test
