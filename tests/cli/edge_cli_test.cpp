// The defaults, clients and bills of sites and edge platforms.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "tests/support/run_command.h"

namespace loom::test {
namespace {

using testing::HasSubstr;
using testing::Not;

class EdgeCli : public testing::Test {
protected:
    EdgeCli() {
        folder_.write("sites.json", R"({"sites": [{"name": "west", "provider": "alpha"}, {"name": "east", "provider": "beta"},
            {"name": "shop", "tier": "edge", "via": "west"}, {"name": "cam", "tier": "device", "via": "shop", "nodes": 8}]})");
        scenario("cameras.json",
                 R"("platform": "sites.json", "scheduler": "offload-cloud", "workload": "requests[prefix=cam-]")");
    }
    void scenario(const std::string& name, const std::string& keys) const {
        folder_.write(name, R"({"clusterloom": 1, )" + keys + "}");
    }
    [[nodiscard]] CommandResult call(const std::string& words) const { return clusterloom(words, folder_.path()); }
    [[nodiscard]] nlohmann::json data(const std::string& words) const {
        const CommandResult result = call(words + " --json");
        EXPECT_EQ(result.status, 0) << result.errors;
        return nlohmann::json::parse(result.output);
    }
    [[nodiscard]] double metric(const std::string& name, const std::string& words) const {
        return data("run " + words + " --metric " + name)[name];
    }

private:
    ScratchFolder folder_;
};

TEST_F(EdgeCli, LinksAreSharedHoweverThePlatformIsChosen) {
    scenario("stated.json", R"("network": "unshared")");
    for (const std::string platform : {"edge-fog-cloud", "stock:edge-fog-cloud", "sites.json"}) {
        scenario("own.json", R"("platform": ")" + platform + '"');
        EXPECT_EQ(data("run own.json")["network"], "max-min");
        for (const std::string& option : {" --platform " + platform, " --set platform=" + platform}) {
            EXPECT_EQ(data("run chain" + option)["network"], "max-min") << option;
            EXPECT_EQ(data("run stated.json" + option)["network"], "unshared") << option;
            EXPECT_EQ(data("run chain --network unshared" + option)["network"], "unshared") << option;
        }
    }
    const std::string axis = " --vary platform=star,edge-fog-cloud";
    EXPECT_EQ(data("sweep chain" + axis)["rows"][0]["network"], "unshared");
    EXPECT_EQ(data("sweep chain" + axis)["rows"][1]["network"], "max-min");
    EXPECT_EQ(data("sweep stated.json" + axis)["rows"][1]["network"], "unshared");
    EXPECT_EQ(data("run cameras.json --network unshared --save run.loom")["network"], "unshared");
    EXPECT_EQ(data("run run.loom")["network"], "unshared");
    EXPECT_THAT(call("tournament chain --platforms edge-fog-cloud").output, HasSubstr("max-min"));
    EXPECT_THAT(call("tournament stated.json --platforms edge-fog-cloud").output, HasSubstr("unshared"));
    EXPECT_EQ(data("sweep stated.json --vary workload=requests")["rows"][0]["network"], "unshared");
    EXPECT_EQ(data("sweep chain --set network=unshared" + axis)["rows"][1]["network"], "unshared");
    EXPECT_EQ(data("sweep chain --set seed=2" + axis)["rows"][1]["network"], "max-min");
}

TEST_F(EdgeCli, APlanKeepsAStatedNetworkOnEveryPlatform) {
    scenario("stated.json", R"("network": "unshared", "workload": "fork-join[bytes=100MB]", "scheduler": "round-robin")");
    const double unshared = metric("makespan", "stated.json --platform edge-fog-cloud");
    EXPECT_LT(unshared, metric("makespan", "stated.json --platform edge-fog-cloud --network max-min"));
    EXPECT_EQ(data("plan stated.json --deadline 1d --vary platform=edge-fog-cloud")["answer"]["simulated makespan"], unshared);
    scenario("unstated.json", R"("workload": "chain")");
    EXPECT_EQ(call("plan unstated.json --platform edge-fog-cloud --deadline 1d --no-assumptions --keep-as kept.json").status, 0);
    EXPECT_EQ(data("run kept.json")["network"], "max-min");
}

TEST_F(EdgeCli, OnlyAClearOverloadOfAnUnstatedNetworkIsReported) {
    const std::string run = "run 'requests[prefix=n,devices=4,gap=0,input=100MB]' --scheduler round-robin --platform ";
    EXPECT_THAT(call(run + "star[bandwidth=1MBps,cores=9]").errors, HasSubstr("is overloaded"));
    EXPECT_EQ(call(run + "star[bandwidth=100GBps,cores=9]").errors, "");
    EXPECT_EQ(call(run + "star[bandwidth=1MBps,cores=9] --network unshared --set seed=2").errors, "");
}

TEST_F(EdgeCli, RequestsBringTheirPlatformAndPolicies) {
    EXPECT_EQ(data("run requests[devices=21]")["network"], "max-min");
    EXPECT_EQ(data("run chain --set workload=requests")["network"], "max-min");
    EXPECT_THAT(call("compare cameras.json").output, HasSubstr("offload-nearest"));
}

TEST_F(EdgeCli, ResizingTheClusterLeavesTheDevices) {
    scenario("tiers.json", R"("workload": "requests", "platform": "edge-fog-cloud[deviceCores=1]")");
    scenario("named.json", R"("platform": "star[nodes=10]", "edgeDevices": [{"on": "n2..n9"}])");
    for (const std::string file : {"tiers.json", "named.json"})
        for (const int servers : {1, 5}) {
            const std::string resized = file + " --set cluster.cores=10 --set cluster.nodes=" + std::to_string(servers);
            EXPECT_EQ(metric("nodes", resized), servers) << resized;
            EXPECT_EQ(metric("cores", resized), 8 + 10 * servers) << resized;
        }
    EXPECT_EQ(data("plan tiers.json --deadline 1d --vary nodes=1..3")["answer"]["nodes"], 1);
}

TEST_F(EdgeCli, DevicesAreClients) {
    EXPECT_LE(metric("meanPower", "cameras.json --power example:server"), 3 * 350 * 1.4);
    const std::string priced = R"(cameras.json --prices '{"currency": "EUR", "nodes": [{"perHour": 3600}]}')";
    EXPECT_NEAR(metric("cost", priced), 3 * metric("makespan", priced), 1e-6);
    EXPECT_EQ(metric("peakNodes", "cameras.json --set autoscaler=hpa[max=1]"), 8 + 1);
}

TEST_F(EdgeCli, RequestsUseAGpuIfTheyMay) {
    const std::string where = " --scheduler offload-nearest --platform edge-fog-cloud[fogGpu=5Tf]";
    EXPECT_THAT(call("run requests" + where).errors, HasSubstr("all tasks run on cores"));
    EXPECT_NEAR(metric("meanRequestTime", "requests" + where) - metric("meanRequestTime", "requests[accelerator=gpu]" + where),
                5e9 / 20e9 - 5e9 / 5e12, 1e-6);
}

TEST_F(EdgeCli, TheLinkBetweenTwoSitesFailsInBothDirections) {
    const auto run = [this](const std::string& change) { return data("run cameras.json " + change)["fingerprint"]; };
    const nlohmann::json byKey = run(R"(--set 'failures.cuts=[{"link": "shop-west", "at": 5, "repair": 10},
        {"link": "west-shop", "at": 5, "repair": 10}]')");
    EXPECT_EQ(run("--fail 'the link between west and shop is down from 5 s to 15 s'"), byKey);
    EXPECT_EQ(run("--fail 'the line between edge and cloud fails at 5 s for 10 s'"), byKey);
    EXPECT_THAT(call("run cameras.json --fail 'the link between cam and west fails at 5 s'").errors, HasSubstr("No link joins"));
}

TEST_F(EdgeCli, TooManyHandoversAreRefused) {
    const std::string run = R"(run requests[gap=30d] --set 'edgeDevices=[{"dwell": 0.2}]')";
    EXPECT_THAT(call(run).errors, HasSubstr("handovers"));
    EXPECT_EQ(call(run + " --set edgeDevices.0.handover=0").status, 0);
}

TEST_F(EdgeCli, CostIncludesWhatASystemPays) {
    const std::string job = "variational[iterations=20]", priced = job + " --prices example:cloud";
    const double paid = metric("system.cost", job), all = paid + metric("nodeCost", priced);
    EXPECT_EQ(metric("cost", job), paid);
    EXPECT_NEAR(metric("cost", priced), all, 1e-6);
    EXPECT_NEAR(metric("cost", priced + " --record tasks"), all, 1e-6);
    EXPECT_THAT(call("run " + job + " --prices example:owned").errors, HasSubstr("leaves out system.cost"));
}

TEST_F(EdgeCli, EgressIsPricedOrReported) {
    scenario("copy.json", R"("platform": "sites.json", "workload": {"edges": [{"from": "a", "to": "b", "bytes": "1 TB"}],
        "tasks": [{"id": "a", "work": 0, "on": "west-0"}, {"id": "b", "work": 0, "on": "east-0"}]})");
    for (const std::string list : {"cloud", "spot", "multi-cloud"}) {
        EXPECT_NEAR(metric("trafficCost", "copy.json --prices example:" + list), 90, 1e-6);
        EXPECT_THAT(call("run copy.json --prices example:" + list).errors, Not(HasSubstr("egress")));
    }
    EXPECT_THAT(call("run copy.json --prices example:owned").errors, HasSubstr("egress"));
}

}  // namespace
}  // namespace loom::test
