// The test vectors of Kubernetes and Spark, through the classes that simulations use.
#include <gtest/gtest.h>

#include <fstream>
#include <nlohmann/json.hpp>

#include "core/features/scaling/bin_packing.h"
#include "core/features/scaling/hpa.h"
#include "core/features/scaling/spark_allocation.h"
#include "tests/support/shared_data.h"

namespace loom {
namespace {

using nlohmann::json;

constexpr const char* kKubernetesCases = "reference/programs/13-batch-autoscaling.json";
constexpr const char* kSparkCases = "reference/programs/03-spark.json";

json scalingCase(const std::filesystem::path& file, const char* id) {
    const json all = json::parse(std::ifstream(file));
    for (const json& each : all.is_array() ? all : all["cases"])
        if (each["id"] == id) return each;
    ADD_FAILURE() << "no case " << id;
    return {};
}

std::vector<ReplicaMetric> replicasOf(const json& pods) {
    std::vector<ReplicaMetric> replicas;
    for (const json& pod : pods) {
        if (pod.is_number())
            replicas.push_back({ReplicaMetric::State::ready, pod});
        else if (pod != "x")
            replicas.push_back({pod == "m" ? ReplicaMetric::State::missing : ReplicaMetric::State::unready});
    }
    return replicas;
}

TEST(ScalingReference, HpaReplicasBA11) {
    LOOM_NEEDS_SHARED(kKubernetesCases);
    const json truth = scalingCase(test::sharedFolder() / kKubernetesCases, "BA-11");
    json wanted;
    for (const json& row : truth["setup"]["rows"])
        wanted.push_back(
            hpaReplicas(row[1], replicasOf(row[3]), row[2], truth["setup"]["tolerance"]).value_or(ReplicaAdvice()).replicas);
    EXPECT_EQ(wanted, truth["expected"][0]["value"]);
}

TEST(ScalingReference, HpaWalksDownBA15) {
    const json truth = scalingCase(test::referencePath("programs/batch-autoscaling.json"), "BA-15");
    const json& setup = truth["setup"];
    const json& policies = setup["policies"];
    HpaBehaviour behaviour(HpaBehaviour::kUp,
                           {policies[0]["pods"], policies[1]["percent"], Time::fromSeconds(policies[0]["every_s"]), {}});
    json replicas = json::array({setup["replicas"]});
    for (int second = 0; second < 3600; second += 15) {
        const std::uint32_t next = behaviour.step(Time::fromSeconds(second), replicas.back(), setup["wanted"], 1, 100).replicas;
        if (replicas.back() == next) continue;
        EXPECT_EQ(second % 60, 0);
        replicas.push_back(next);
    }
    EXPECT_EQ(replicas, truth["expected"][0]["value"]);
}

TEST(ScalingReference, BinPackingBA16) {
    LOOM_NEEDS_SHARED(kKubernetesCases);
    const json truth = scalingCase(test::sharedFolder() / kKubernetesCases, "BA-16");
    const json& setup = truth["setup"];
    const PodGroup group{{setup["pod"]["cpu_m"], setup["pod"]["memory_MiB"]}, false, {kMaxScaledNodes}};
    const PodBin fresh{0, {setup["node"]["cpu_m"], setup["node"]["memory_MiB"]}, setup["node"]["pods"]};
    json nodes;
    for (const std::size_t coming : setup["nodes already coming"]) {
        std::vector<PendingPods> pods{{&group, setup["pods"]}};
        std::vector<PodBin> bins(coming, fresh);
        packOnto(bins, pods);
        nodes.push_back(estimateNodes(pods, fresh, kMaxScaledNodes).nodes);
    }
    EXPECT_EQ(nodes, truth["expected"][0]["value"]);
}

std::uint32_t executorsNeeded(std::uint64_t tasks, std::uint32_t cores, double ratio) {
    const PodGroup group{{1}, false, {cores}, tasks};
    FleetView view;
    view.kinds.emplace_back();
    const std::vector<const PodGroup*> groups{&group};
    view.groups = groups;
    return nodesFilled(view, true, ratio);
}

TEST(ScalingReference, SparkDoublesSP1SP2) {
    LOOM_NEEDS_SHARED(kSparkCases);
    for (const char* id : {"SP-1", "SP-2"}) {
        const json truth = scalingCase(test::sharedFolder() / kSparkCases, id);
        const json& setup = truth["setup"];
        ExecutorTarget executors(setup["min"], setup["max"], setup["initial"]);
        json targets, added, next;
        for (int round = 0; round < setup["rounds"]; ++round) {
            added.push_back(executors.add(executorsNeeded(setup["pending_tasks"], setup["cores_per_executor"], 1), 0));
            targets.push_back(executors.target());
            next.push_back(executors.nextRequest());
        }
        EXPECT_EQ(targets, truth["expected"][0]["value"]) << id;
        EXPECT_EQ(added, truth["expected"][1]["value"]) << id;
        EXPECT_EQ(next, truth["expected"][2]["value"]) << id;
    }
}

TEST(ScalingReference, SparkRatioSP4) {
    LOOM_NEEDS_SHARED(kSparkCases);
    const json truth = scalingCase(test::sharedFolder() / kSparkCases, "SP-4");
    const json& setup = truth["setup"];
    json targets;
    for (const json& each : setup["cases_cores_ratio"]) {
        ExecutorTarget executors(setup["min"], setup["max"], 0);
        for (int round = 0; round < setup["rounds"]; ++round)
            executors.add(executorsNeeded(setup["pending_tasks"], each[0], each[1]), 0);
        targets.push_back(executors.target());
    }
    EXPECT_EQ(targets, truth["expected"][0]["value"]);
}

TEST(ScalingReference, SparkKeepsItsMinimumSP5) {
    LOOM_NEEDS_SHARED(kSparkCases);
    const json truth = scalingCase(test::sharedFolder() / kSparkCases, "SP-5");
    const ExecutorTarget executors(truth["setup"]["min"], truth["setup"]["max"], 0);
    std::uint32_t alive = truth["setup"]["executors"];
    json accepted;
    while (accepted.size() < truth["setup"]["asked_to_remove"].size()) {
        accepted.push_back(executors.mayRemove(alive));
        alive -= executors.mayRemove(alive) ? 1 : 0;
    }
    EXPECT_EQ(accepted, truth["expected"][0]["value"]);
}

}  // namespace
}  // namespace loom
