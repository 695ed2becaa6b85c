// Fractions of cores and GPUs through the commands.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <string>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

class FractionsCli : public ::testing::Test {
protected:
    // Each pod runs for 100 s. `request` is "millicores,GPUs,thousandths of a GPU".
    void addPods(int count, const std::string& request) {
        for (int pod = 0; pod < count; ++pod) pods_ += request + ",0,100\n";
        folder_.write("pods.csv", pods_);
    }
    CommandResult run(const std::string& arguments) { return clusterloom(arguments, folder_.path()); }
    nlohmann::json answer(const std::string& arguments) {
        const CommandResult result = run(arguments + " --json");
        EXPECT_EQ(result.status, 0) << arguments << ": " << result.errors;
        return result.status == 0 ? nlohmann::json::parse(result.output) : nlohmann::json();
    }
    nlohmann::json checked(const std::string& arguments) {
        nlohmann::json result = answer("run " + arguments + " --save pods.loom");
        EXPECT_EQ(run("replay pods.loom --check").status, 0) << arguments;
        return result;
    }
    nlohmann::json onNode(const std::string& node, const std::string& options = "--scheduler fcfs") {
        return checked("pods.csv --platform 'star[nodes=1," + node + "]' " + options);
    }

private:
    ScratchFolder folder_;
    std::string pods_ = "cpu_milli,num_gpu,gpu_milli,creation_time,deletion_time\n";
};

TEST_F(FractionsCli, ThirtyPodsOf100mNeedThreeCores) {
    addPods(30, "100,0,0");
    EXPECT_THAT(run("info pods.csv").output, ::testing::HasSubstr("star[nodes=3]"));
    for (const std::string scheduler : {"heft", "fifo", "easy-count", "kube-scheduler"}) {
        nlohmann::json full = onNode("cores=3", "--scheduler " + scheduler);
        EXPECT_EQ(full["makespan"], 100) << scheduler;
        EXPECT_EQ(full["metrics"]["busySeconds"], 300) << scheduler;
        EXPECT_EQ(full["metrics"]["utilisation"], 1) << scheduler;
        EXPECT_EQ(onNode("cores=2", "--scheduler " + scheduler)["makespan"], 200) << scheduler;
    }
}

TEST_F(FractionsCli, PodsShareAGpuBesideOneThatTakesTwo) {
    addPods(4, "500,1,250");
    addPods(1, "2000,2,1000");
    EXPECT_EQ(onNode("cores=4,gpus=3")["makespan"], 100);
    EXPECT_EQ(onNode("cores=4,gpus=2")["makespan"], 200);
}

TEST_F(FractionsCli, AShareDoesNotSpanTwoGpus) {
    addPods(3, "1000,1,600");
    EXPECT_EQ(onNode("cores=4,gpus=2")["makespan"], 200);
}

TEST_F(FractionsCli, ASavedRunKeepsThem) {
    addPods(8, "250,1,500");
    for (const std::string options : {"", " --anonymise"}) {
        nlohmann::json first = onNode("cores=1,gpus=2", "--scheduler fcfs" + options);
        EXPECT_EQ(first["makespan"], 200);
        EXPECT_EQ(answer("run pods.loom")["metrics"], first["metrics"]);
    }
}

TEST_F(FractionsCli, RoundingUpIsSaid) {
    addPods(2, "100,0,0");
    EXPECT_THAT(run("run pods.csv --system dask").errors, ::testing::HasSubstr("fractions of cores and GPUs are rounded up"));
}

TEST_F(FractionsCli, RayRunsAsManyCallsAsItsCpusAllow) {
    nlohmann::json ray = checked("'remote-tasks[count=8,cpus=0.25,time=100s]' --system ray --platform 'star[nodes=1]'");
    EXPECT_NEAR(ray["makespan"].get<double>(), 200, 10);
}

TEST_F(FractionsCli, RaySaysWhenACallTakesMoreThanItReserves) {
    const auto saysSo = ::testing::HasSubstr("at most 100 calls compute on a core");
    EXPECT_THAT(run("run 'remote-tasks[count=8,cpus=0.001,time=1s]' --system ray").errors, saysSo);
    EXPECT_THAT(run("run 'remote-tasks[count=8,cpus=0.01,time=1s]' --system ray").errors, ::testing::Not(saysSo));
}

}  // namespace
}  // namespace loom::test
