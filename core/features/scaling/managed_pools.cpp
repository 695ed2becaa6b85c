#include "core/features/scaling/managed_pools.h"

#include <algorithm>
#include <utility>

#include "core/base/ranges.h"
#include "core/extension/core_feature.h"
#include "core/model/platform/computing_nodes.h"
#include "core/scenario/managed_nodes.h"
#include "core/scenario/workload/workload_sources.h"
#include "core/systems/system.h"

namespace loom {

namespace {

std::vector<bool> indispensableNodes(const Scenario& scenario) {
    const Platform& platform = *scenario.platform;
    std::vector<bool> kept(platform.nodeCount());
    const auto keep = [&](NodeId node) {
        if (node.valid()) kept[node.index()] = true;
    };
    keep(platform.storage());
    forEachScheduler(scenario.file, [&](const Spec&, const SchedulerHost& host, const std::string&) {
        keep(platform.find(host.on));
        keep(platform.find(host.standby.on));
    });
    if (scenario.system != nullptr) std::ranges::for_each(scenario.system->pinnedNodes, keep);
    keep(platform.find(scenario.file.detection.on));
    keep(platform.find(scenario.file.savePoints.save.to));
    for (const TaskTerms& terms : scenario.graph->distinctTerms()) keep(platform.find(terms.save.to));
    callEach(coreFeatures(), &CoreFeature::markPinnedNodes, scenario, kept);
    std::vector<bool> hidden = nodesHiddenByReplicas(scenario);
    for (const std::vector<NodeId>& replica : replicasOf(scenario))
        for (const NodeId node : replica)
            if (kept[node.index()]) hidden[replica.front().index()] = true;
    return replicasOf(scenario).empty() ? kept : hidden;
}

// The pool excludes the nodes in `taken`, and adds its own to it.
Result<ManagedPool> managePool(const NodePool& stated, const Platform& platform, Time startup, const std::vector<bool>& isClient,
                               std::vector<bool>& taken) {
    Result<std::vector<NodeId>> nodes = selectNodes(stated.nodes, platform);
    if (!nodes) return nodes.error();
    const NodeId first = nodes->front();
    ranges::erase_if(*nodes, [&](NodeId node) { return isClient[node.index()]; });
    if (nodes->empty())
        return failure("cannot manage the edge device '%1'; give it pools of other nodes", {platform.node(first).name});
    ranges::erase_if(*nodes, [&](NodeId node) { return taken[node.index()]; });
    if (nodes->empty())
        return failure(
            "every node of '%1' is in an earlier pool, is needed by the system throughout, is the storage node, hosts a "
            "scheduler or holds checkpoints or stored data",
            {stated.nodes});
    for (const NodeId node : *nodes) taken[node.index()] = true;
    const auto count = static_cast<std::uint32_t>(nodes->size());
    const std::uint32_t most = std::min(stated.most.value_or(count), count);
    if (stated.least > most) return failure("min is %1, but it can have only %2", {stated.least, most});
    return ManagedPool{std::move(*nodes), stated.least, most, stated.startup ? Time::fromSeconds(*stated.startup) : startup,
                       stated.priority};
}

Status addUpPools(ManagedNodes& managed) {
    const ScalingLimits& limits = managed.setup.limits;
    std::size_t nodes = 0;
    for (const ManagedPool& pool : managed.pools) {
        nodes += pool.nodes.size();
        managed.least += pool.least;
        managed.most += pool.most;
    }
    if (nodes > kMaxScaledNodes) return failure("it would manage %1 nodes; at most %2 are accepted", {nodes, kMaxScaledNodes});
    managed.least = std::max(managed.least, limits.least);
    managed.most = std::min(managed.most, limits.most.value_or(managed.most));
    managed.initial = std::max(managed.least, limits.initial.value_or(std::min(managed.most, managed.setup.rule->initial())));
    if (managed.initial <= managed.most) return Done{};
    return failure(
        "%select{initial|min}1 asks for %2 nodes, but it can have only %3; the platform lists the most nodes there can be",
        {managed.least > managed.most, managed.initial, managed.most});
}

}  // namespace

Result<ManagedNodes> manageNodes(const Scenario& scenario) {
    const Autoscaling& stated = scenario.file.autoscaling;
    Result<AutoscalerSetup> setup =
        makeAutoscaler(stated.rule.value_or(Spec()), scenario.begins().value_or(WallTime()), scenario.file.seed);
    if (!setup) return failureAt("autoscaler", setup.error().cause);
    ManagedNodes managed{std::move(*setup), {}};
    const std::size_t replicas = replicasOf(scenario).size();
    if (replicas > 0 && managed.setup.rule->needsTasks())
        return failureAt("autoscaler", "it needs the size of each task, and cannot scale replicas; use hpa or queue");
    const ScalingLimits& limits = managed.setup.limits;
    if (!stated.pools.empty() && limits.nodes != "*")
        return failureAt("autoscaler", "the pools say which nodes it manages; leave 'nodes' out");
    const std::vector<bool> isClient = clientNodes(scenario);
    std::vector<bool> taken = indispensableNodes(scenario);
    for (const NodePool& each : stated.pools.empty() ? std::vector<NodePool>{{limits.nodes}} : stated.pools) {
        Result<ManagedPool> pool = managePool(each, *scenario.platform, limits.startup, isClient, taken);
        const std::string place = stated.pools.empty() ? "" : ".pools[" + std::to_string(managed.pools.size()) + "]";
        if (!pool) return failureAt("autoscaler" + place, pool.error().cause);
        managed.pools.push_back(std::move(*pool));
    }
    if (const Status status = addUpPools(managed); !status) return failureAt("autoscaler", status.error().cause);
    std::size_t primary = replicas > 0 ? replicas : computingNodeCount(*scenario.platform);
    for (std::size_t n = 0; n < isClient.size() && replicas == 0; ++n)
        if (isClient[n] && scenario.platform->computes(NodeId(n))) --primary;
    for (const ManagedPool& pool : managed.pools) primary -= pool.nodes.size();
    if (primary == 0 && managed.setup.rule->needsPrimary())
        return failureAt("autoscaler", "it would manage all nodes; name only those of the second cloud in 'nodes'");
    return managed;
}

NodeSet autoscaledNodes(const Scenario& scenario) {
    NodeSet nodes(scenario.platform->nodeCount());
    if (!scenario.file.autoscaling.rule) return nodes;
    if (const Result<ManagedNodes> managed = manageNodes(scenario))
        for (const ManagedPool& pool : managed->pools)
            for (const NodeId node : pool.nodes) nodes.set(node);
    return nodes;
}

}  // namespace loom
