// Named measures, --set, and the generators whose results theory knows.
#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

// Ten steps of 5 s on the first of two nodes.
class MeasuresCli : public testing::Test {
protected:
    MeasuresCli() {
        folder_.write("s.json", R"({"clusterloom": 1, "scheduler": "fifo", "network": "max-min", "platform": "star[nodes=2]",
                                    "workload": "chain[tasks=10,work=5Gflop]"})");
    }
    CommandResult call(const std::string& words) const { return clusterloom(words, folder_.path()); }
    nlohmann::json jsonOf(const std::string& words) const {
        const CommandResult result = call(words + " --json");
        EXPECT_NE(result.status, 2) << result.errors;
        return nlohmann::json::parse(result.output);
    }
    double measure(const std::string& name, const std::string& options = "") const {
        return jsonOf("run s.json --measure '" + name + "' " + options).at(name);
    }

    ScratchFolder folder_;
    const std::string crash_ = R"( --set 'failures={"crashes": [{"node": "n0", "at": "49 s"}]}')";
};

TEST_F(MeasuresCli, NamesAliasesAndStatistics) {
    EXPECT_EQ(call("run s.json --measure stay --measure late --measure 'p50(wait)' --measure maxWait --measure nodes").output,
              "27.5\n50.0\n20.0\n45.0\n2\n");
    EXPECT_THAT(call("run s.json --measure meanRespons").errors, testing::HasSubstr("did you mean 'meanResponse'"));
    EXPECT_THAT(call("run s.json --measure planned").errors, testing::HasSubstr("plans ahead"));
    EXPECT_EQ(call("run s.json --measure p101Wait").status, 2);
    EXPECT_EQ(jsonOf("measures late")["measures"][0]["name"], "p99Response");
}

TEST_F(MeasuresCli, ResponsesAreTheSameAtEveryDetail) {
    const std::string queue = " --set 'workload=arrivals[tasks=1000,load=1.8]'";
    const double p99 = measure("p98.99(response)", queue);  // rank 990 as well, but from all the values
    for (const std::string record : {"--record full", "--record tasks", "--record none"}) {
        EXPECT_EQ(measure("stay", record + crash_), 49 + 27.5);
        EXPECT_EQ(measure("stay", record + " --set until=17s"), 10);
        EXPECT_EQ(measure("late", record + " --set workload.tasks=201"), 199 * 5);
        EXPECT_EQ(measure("late", record + queue), p99);
        EXPECT_EQ(measure("stay", record + R"( --set workload=null --set 'workloads=[{"name": "a", "workload": "chain[tasks=1]"},
                                                {"name": "b", "workload": "chain[tasks=1,work=3Gf]", "submit": 100}]')"),
                  2);
    }
    EXPECT_FALSE(jsonOf("run s.json --set until=1s")["metrics"].contains("meanResponse"));
    const double mean = (measure("stay", queue) + measure("stay", queue + " --seed 2")) / 2;
    EXPECT_DOUBLE_EQ(jsonOf("sweep s.json --repeat 2" + queue)["rows"][0]["meanResponse"], mean);
}

TEST_F(MeasuresCli, WithoutRecordsEveryKeyStays) {
    const std::string run = "run s.json --set workload=montage --fail 'n0 crashes at 1 s'";
    const nlohmann::json full = jsonOf(run)["metrics"].flatten(), none = jsonOf(run + " --record none")["metrics"].flatten();
    EXPECT_EQ(none.size(), full.size());
    for (const auto& each : full.items()) EXPECT_TRUE(none.contains(each.key())) << each.key();
    for (const char* key : {"/meanReady", "/peakReady", "/downSeconds", "/wastedSeconds", "/nodeUtilisation/n0"})
        EXPECT_TRUE(none.at(key).is_null()) << key;
}

TEST_F(MeasuresCli, AProgramsFigureIsAveragedByName) {
    const std::string raft =
        R"( --set workload=null --set until=2s --set platform.nodes=3 --set 'programs.0={"name": "log", "run": "raft"}')"
        R"( --set 'programs.0.inputs.0={"at": 1.5, "to": "log.n1", "word": "x=7"}' --set 'failures.crashes.0={"node": "n0", "at": 0.6}')";
    double committed = 0;  // only the seeds in which n0 led have an election time before this figure
    for (int seed = 1; seed <= 6; ++seed) committed += measure("log.commandsCommitted", raft + " --seed " + std::to_string(seed));
    EXPECT_GT(committed, 0);
    EXPECT_LE(committed, 6);
    EXPECT_DOUBLE_EQ(jsonOf("sweep s.json --repeat 6" + raft)["rows"][0]["log.commandsCommitted"], committed / 6);
    EXPECT_THAT(call("sweep s.json --csv" + raft).output,
                testing::HasSubstr(",failure,meanResponse,p99Response,planned,log.commandsCommitted\n"));
}

TEST_F(MeasuresCli, PlannedStandsBesideActual) {
    EXPECT_THAT(call("run s.json --verbose --scheduler heft" + crash_).output, testing::HasSubstr("planned 50 s, took 99 s"));
    const std::string csv = call("compare s.json --schedulers fifo,heft --csv").output;
    for (const char* end : {",failure,meanResponse,p99Response,planned\n", ",27.5,50.0,\n", ",27.5,50.0,50.0\n"})
        EXPECT_THAT(csv, testing::HasSubstr(end));
}

TEST_F(MeasuresCli, SetAddsChangesAndRemoves) {
    EXPECT_EQ(jsonOf("run s.json --save a.loom" + crash_)["makespan"], 99);
    EXPECT_EQ(jsonOf("replay a.loom")["metrics"]["p99Response"], 99);
    EXPECT_EQ(jsonOf("run a.loom --set failures.crashes.0.at=4")["makespan"], 54);
    EXPECT_EQ(jsonOf("run a.loom --set failures.crashes.0=null --set workload.work=null")["makespan"], 10);
    EXPECT_EQ(measure("makespan", "--set failures.crashes.0.at=24 --set 'failures.crashes[0].node = n0'"), 74);
    EXPECT_EQ(measure("nodes", "--set platform.nodes＝５"), 5);
    EXPECT_EQ(
        jsonOf(R"(sweep s.json --vary 'failures.crashes.0={"node":"n0","at":4},{"node":"n0","at":24}')")["rows"][1]["makespan"],
        74);
    ASSERT_EQ(call("convert s.json w.dot --set workload.tasks=3").status, 0);
    EXPECT_THAT(call("validate w.dot --set platform.nodes=7").output, testing::HasSubstr("3 tasks on 7 nodes"));
}

TEST_F(MeasuresCli, SetSaysWhatIsWrong) {
    for (const auto& [setting, words] : {std::pair("seed", "expected PATH=VALUE"),
                                         {"seed=", "a value is missing"},
                                         {"nodes=3", "platform.nodes"},
                                         {"failures={crashes:[]}", "double quotes"},
                                         {"failurs=null", "did you mean 'failures'"},
                                         {"failures.crashes.1.at=3", "there is no '1'"},
                                         {R"(failures.crashes.0={"node":"n7","at":1})", "n7"}}) {
        const CommandResult result = call(std::string("run s.json --set '") + setting + "'");
        EXPECT_EQ(result.status, 2) << setting;
        EXPECT_THAT(result.errors, testing::AllOf(testing::StartsWith("error: --set"), testing::HasSubstr(words)));
    }
}

// At half load: 1 / (1 - 1/2); Pollaczek-Khinchine, 1 + E[S^2] / 2; M/M/2, 1 / (1 - 1/4). 8 % is three standard errors of the
// first.
TEST_F(MeasuresCli, ArrivalsFollowQueueingTheory) {
    const std::string queue = "--record none --set 'workload=arrivals[tasks=20000,load=0.5]' --set workload.";
    for (const auto& [sizes, stay] : {std::pair("exponential", 2.0), {"fixed", 1.5}, {"uniform", 5.0 / 3}, {"lognormal", 1.625}})
        EXPECT_NEAR(measure("stay", queue + "spread=0.5 --set platform.nodes=1 --set workload.sizes=" + sizes), stay, 0.08 * stay)
            << sizes;
    EXPECT_NEAR(measure("stay", queue + "servers=2"), 4.0 / 3, 0.06);
}

// 100 MB take 0.08 s, and a message 10 us more.
TEST_F(MeasuresCli, BroadcastsTakeTheirSteps) {
    for (const std::string scheduler : {"fifo", "heft"}) {
        const std::string options = "--scheduler " + scheduler + " --platform 'star[nodes=16,bandwidth=10Gbps,latency=5us]'" +
                                    " --set 'workload=broadcast[nodes=16,shape=";
        EXPECT_NEAR(measure("makespan", options + "direct]'"), 1.20001, 1e-6);
        EXPECT_NEAR(measure("makespan", options + "tree]'"), 4 * 0.08001, 1e-6);
        EXPECT_NEAR(measure("makespan", options + "chain,pieces=10]'"), (14 + 10) * 0.00801, 1e-6);
    }
}

// The first reduce fetches 7 x 1/8 GB, or 7 x 1/2 GB, at 1.25 GB/s.
TEST_F(MeasuresCli, TheLargestPartitionDecidesTheShuffle) {
    const std::string options =
        "--platform 'star[nodes=8,bandwidth=10Gbps,latency=0s]' "
        "--set 'workload=map-reduce[maps=8,reduces=8,block=1GB,map-work=1,reduce-work=1";
    EXPECT_NEAR(measure("makespan", options + "]'"), 0.7, 1e-6);
    EXPECT_NEAR(measure("makespan", options + ",hot=0.5]'"), 2.8, 1e-6);
    EXPECT_NEAR(measure("makespan", options + ",hot=0.5,combiner=0.1]'"), 0.28, 1e-6);
    EXPECT_NEAR(measure("makespan", options + ",skew=1]'"), 5.6 * 280 / 761, 1e-6);  // 1 + 1/2 + ... + 1/8 = 761/280
}

}  // namespace
}  // namespace loom::test
