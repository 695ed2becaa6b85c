#include "core/domains/streams/stream_deployment.h"

#include <algorithm>
#include <cassert>
#include <numeric>

#include "core/base/function.h"

namespace loom {

namespace {

// Routes the events between operators at their mean rates.
struct StreamRouter {
    const Platform& platform;
    const NetworkFactors& network;
    std::vector<double> loads = std::vector<double>(platform.linkCount());  // B/s by link
    std::vector<bool> isUsed = {};                                          // by link, for the receiving operator
    std::vector<LinkId> path = {};

    // The part `share` of the receiver's events, each of `size` B, goes from one node to another.
    void carry(NodeId from, NodeId to, double share, double size, const StreamOperator& receiver, OperatorCapacity& capacity) {
        if (!(share > 0)) return;
        path.clear();
        if (from != to && !platform.route(from, to, path)) capacity.networkLimit = 0;
        const double load = share * receiver.meanRate * size;
        double latency = from != to ? platform.extraLatency(from, to) : 0, bandwidth = kUnlimitedRate;
        for (const LinkId id : path) {
            const LinkInfo& link = platform.link(id);
            latency += link.latency;
            bandwidth = std::min(bandwidth, link.bandwidth * network.bandwidthFactor);
            loads[id.index()] = link.sharing == Sharing::fatpipe ? std::max(loads[id.index()], load) : loads[id.index()] + load;
            isUsed[id.index()] = true;
        }
        const double overhead = from != to ? network.startup + size * network.codecBeta : 0;
        capacity.hops[latency * network.latencyFactor + size / bandwidth + overhead] += share;
    }
};

}  // namespace

std::uint32_t subtaskCount(const StreamParallelism& parallelism) {
    return std::accumulate(parallelism.begin(), parallelism.end(), 0U);
}

StreamParallelism balanceParallelism(const StreamJob& job, const Platform& platform, StreamParallelism least,
                                     const StreamParallelism& most, std::uint32_t cores) {
    double speed = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        speed += platform.node(NodeId(n)).speed * platform.node(NodeId(n)).cores / platform.totalCores();
    for (std::uint32_t used = subtaskCount(least); used < cores; ++used) {
        std::size_t busiest = least.size();
        double highest = -1;
        for (std::size_t o = 0; o < least.size(); ++o) {
            const StreamOperator& op = job.operators[o];
            const double hotKey = op.keyShares.empty() ? 0 : op.keyShares.front();
            const double load = op.meanRate * op.serviceTime(speed) * (hotKey + (1 - hotKey) / least[o]);
            if (least[o] >= most[o] || load <= highest) continue;
            busiest = o;
            highest = load;
        }
        if (busiest == least.size()) break;
        ++least[busiest];
    }
    return least;
}

StreamPlacement placeSubtasks(const StreamParallelism& parallelism, std::vector<std::uint32_t> freeCores, bool packs) {
    assert(subtaskCount(parallelism) <= std::accumulate(freeCores.begin(), freeCores.end(), 0U));
    StreamPlacement placement(parallelism.size());
    std::size_t node = 0;
    for (std::size_t o = 0; o < parallelism.size(); ++o)
        while (placement[o].size() < parallelism[o]) {
            if (freeCores[node] > 0) {
                --freeCores[node];
                placement[o].emplace_back(node);
            }
            if (!packs || freeCores[node] == 0) node = (node + 1) % freeCores.size();
        }
    return placement;
}

StreamDeployment::StreamDeployment(const StreamJob& job, const Platform& platform, const NetworkFactors& network,
                                   const StreamPlacement& placement)
    : nominal_(placement.size()), linkLimits_(placement.size()) {
    StreamRouter router{platform, network};
    std::vector<std::map<NodeId, double>> sharesByNode(placement.size());
    std::vector<double> state(platform.nodeCount());
    for (std::size_t o = 0; o < placement.size(); ++o) {
        const StreamOperator& op = job.operators[o];
        OperatorCapacity& capacity = nominal_[o];
        capacity.shares = op.shares(placement[o].size());
        for (const NodeId node : placement[o]) {
            sharesByNode[o][node] += capacity.shares[capacity.rates.size()];
            capacity.rates.push_back(1 / op.serviceTime(platform.node(node).speed));
            state[node.index()] += op.state / static_cast<double>(placement[o].size());
        }
        if (op.meanRate == 0) continue;
        router.isUsed.assign(platform.linkCount(), false);
        for (const std::uint32_t input : op.upstream) {
            const StreamOperator& sender = job.operators[input];
            const double part = sender.meanRate * sender.selectivity / op.meanRate;
            for (const auto& [from, sent] : sharesByNode[input])
                for (const auto& [to, received] : sharesByNode[o])
                    router.carry(from, to, part * sent * received, sender.size, op, capacity);
        }
        for (std::size_t link = 0; link < platform.linkCount(); ++link)
            if (router.isUsed[link]) linkLimits_[o][LinkId(link)] = kUnlimitedRate;
    }
    for (std::size_t o = 0; o < placement.size(); ++o)
        for (auto& [link, limit] : linkLimits_[o])
            if (const double load = router.loads[link.index()]; load > 0)
                limit = job.operators[o].meanRate * platform.link(link).bandwidth * network.bandwidthFactor / load;
    largestState_ = std::ranges::max(state);
}

std::vector<OperatorCapacity> StreamDeployment::capacities(const Function<double(LinkId)>& linkRate) const {
    std::vector<OperatorCapacity> all = nominal_;
    for (std::size_t o = 0; o < all.size(); ++o)
        for (const auto& [link, limit] : linkLimits_[o]) {
            const double rate = linkRate(link);
            all[o].networkLimit = std::min(all[o].networkLimit, rate > 0 ? rate * limit : 0);
        }
    return all;
}

}  // namespace loom
