#include "core/features/pregel/system/pregel_placement.h"

#include <algorithm>
#include <functional>
#include <map>
#include <queue>
#include <utility>

namespace loom {

namespace {

// Of the messages of the partitions that began on one worker, the share that each node has now.
using PregelSpread = std::vector<std::pair<NodeId, double>>;

std::vector<PregelSpread> pregelSpreads(const PregelPlan& plan, const SuperstepProfile& step, const PregelPlacement& placement,
                                        double PartitionLoad::*count, const PartitionChoice& chosen) {
    std::vector<PregelSpread> spreads(plan.workers());
    std::vector<double> totals(plan.workers());
    for (const PartitionLoad& load : step.loads) totals[load.partition % plan.workers()] += load.*count;
    for (const PartitionLoad& load : step.loads) {
        if (load.*count == 0 || (!chosen.empty() && !chosen[load.partition])) continue;
        const NodeId node = placement.nodeOf[placement.workerOf[load.partition]];
        PregelSpread& spread = spreads[load.partition % plan.workers()];
        if (spread.empty() || spread.back().first != node) spread.emplace_back(node, 0);
        spread.back().second += load.*count / totals[load.partition % plan.workers()];
    }
    return spreads;
}

std::vector<NodeTraffic> evenPregelTraffic(const PregelPlan& plan, const SuperstepProfile& step, const PregelPlacement& placement,
                                           const PartitionChoice& chosen) {
    std::map<NodeId, double> sent;
    std::map<NodeId, double> addressed;
    for (const PartitionLoad& load : step.loads) {
        const NodeId node = placement.nodeOf[placement.workerOf[load.partition]];
        sent[node] += load.sent;
        if (chosen.empty() || chosen[load.partition]) addressed[node] += load.addressed;
    }
    std::vector<NodeTraffic> traffic;
    for (const auto& [from, messages] : sent)
        for (const auto& [to, wanted] : addressed)
            if (from != to) traffic.push_back({from, to, messages * wanted / step.sent * plan.job->messageBytes});
    return traffic;
}

}  // namespace

std::vector<std::uint32_t> placePregelWorkers(const Platform& platform, std::uint32_t threads, const std::vector<bool>& open,
                                              std::vector<NodeId>& nodeOf) {
    std::vector<std::uint32_t> hosted(platform.nodeCount());
    for (const NodeId node : nodeOf)
        if (node.valid()) ++hosted[node.index()];
    using Host = std::pair<std::uint32_t, NodeId>;
    std::priority_queue<Host, std::vector<Host>, std::greater<>> emptiest;
    const auto offer = [&](NodeId node) {
        if (hosted[node.index()] < platform.node(node).cores / threads) emptiest.emplace(hosted[node.index()], node);
    };
    for (std::size_t node = 0; node < hosted.size(); ++node)
        if (open[node]) offer(NodeId(node));
    std::vector<std::uint32_t> placed;
    for (std::uint32_t worker = 0; worker < nodeOf.size() && !emptiest.empty(); ++worker) {
        if (nodeOf[worker].valid()) continue;
        nodeOf[worker] = emptiest.top().second;
        emptiest.pop();
        ++hosted[nodeOf[worker].index()];
        offer(nodeOf[worker]);
        placed.push_back(worker);
    }
    return placed;
}

PregelPlacement firstPregelPlacement(const PregelSettings& settings, const Platform& platform) {
    PregelPlacement placement{std::vector<NodeId>(settings.scheme.workers), {}};
    placePregelWorkers(platform, settings.threads, std::vector<bool>(platform.nodeCount(), true), placement.nodeOf);
    for (std::uint32_t partition = 0; partition < settings.scheme.partitions; ++partition)
        placement.workerOf.push_back(partition % settings.scheme.workers);
    return placement;
}

std::vector<PregelShare> pregelShares(const PregelPlan& plan, std::uint32_t superstep, const PregelPlacement& placement,
                                      const PartitionChoice& chosen) {
    const std::size_t threads = plan.settings.threads;
    std::vector<PregelShare> shares(plan.workers());
    std::vector<double> busy(shares.size() * threads);
    for (const PartitionLoad& load : plan.profile.supersteps[superstep].loads) {
        if (!chosen.empty() && !chosen[load.partition]) continue;
        const std::uint32_t worker = placement.workerOf[load.partition];
        PregelShare& share = shares[worker];
        const double seconds = plan.secondsOf(load);
        double& thread = *std::min_element(busy.data() + worker * threads, busy.data() + (worker + 1) * threads);
        thread += seconds;
        share.seconds = std::max(share.seconds, thread);
        share.active += load.active;
        share.read += load.read;
        share.sent += load.sent;
        if (load.active == 0 || seconds <= share.heaviestSeconds) continue;
        share.heaviestSeconds = seconds;
        share.heaviestPartition = load.partition;
    }
    return shares;
}

std::vector<NodeTraffic> pregelTraffic(const PregelPlan& plan, std::uint32_t superstep, const PregelPlacement& placement,
                                       const PartitionChoice& chosen) {
    const SuperstepProfile& step = plan.profile.supersteps[superstep];
    if (step.sent == 0 || plan.job->messageBytes == 0) return {};
    if (!step.traffic) return evenPregelTraffic(plan, step, placement, chosen);
    const std::vector<PregelSpread> senders = pregelSpreads(plan, step, placement, &PartitionLoad::sent, {});
    const std::vector<PregelSpread> receivers = pregelSpreads(plan, step, placement, &PartitionLoad::addressed, chosen);
    std::vector<NodeTraffic> traffic;
    for (const WorkerMessages& cell : *step.traffic)
        for (const auto& [from, sentShare] : senders[cell.from])
            for (const auto& [to, addressedShare] : receivers[cell.to])
                if (from != to)
                    traffic.push_back({from, to, cell.messages * sentShare * addressedShare * plan.job->messageBytes});
    return traffic;
}

std::vector<double> pregelStateBytes(const PregelPlan& plan, std::uint32_t superstep) {
    std::vector<double> bytes(plan.partitions());
    for (std::uint32_t partition = 0; partition < bytes.size(); ++partition) bytes[partition] = plan.bytesOf(partition);
    for (const PartitionLoad& load : plan.profile.supersteps[superstep].loads)
        bytes[load.partition] += load.read * plan.job->messageBytes;
    return bytes;
}

}  // namespace loom
