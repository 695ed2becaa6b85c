#include "core/features/streams/stream_deployment.h"

#include <algorithm>
#include <cassert>
#include <numeric>

#include "core/base/function.h"
#include "core/model/platform/reference_speed.h"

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

double streamServiceTime(const StreamJob& job, std::size_t op, const NodeInfo& node) {
    return job.operators[op].serviceTime(node.speed, job.execution.ignoresSpeed ? 1 : statedTimeFactor(node));
}

StreamParallelism balanceParallelism(const StreamJob& job, const Platform& platform, StreamParallelism least,
                                     const StreamParallelism& most, std::uint32_t cores) {
    if (job.execution.sharesSlots) {
        for (std::size_t o = 0; o < least.size(); ++o) least[o] = std::min(most[o], cores);
        return least;
    }
    double speed = 0;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        speed += platform.node(NodeId(n)).speed * platform.node(NodeId(n)).cores / platform.totalCores();
    const double timeFactor = job.execution.ignoresSpeed ? 1 : referenceSpeedOf(platform.node(NodeId(0))) / speed;
    for (std::uint32_t used = subtaskCount(least); used < cores; ++used) {
        std::size_t busiest = least.size();
        double highest = -1;
        for (std::size_t o = 0; o < least.size(); ++o) {
            const StreamOperator& op = job.operators[o];
            const double hotKey = op.keyShares.empty() ? 0 : op.keyShares.front();
            const double load = op.meanRate * op.serviceTime(speed, timeFactor) * (hotKey + (1 - hotKey) / least[o]);
            if (least[o] >= most[o] || load <= highest) continue;
            busiest = o;
            highest = load;
        }
        if (busiest == least.size()) break;
        ++least[busiest];
    }
    return least;
}

StreamPlacement placeStreamSlots(const std::vector<std::uint32_t>& slots, std::vector<std::uint32_t> freeCores, bool packs) {
    assert(subtaskCount(slots) <= std::accumulate(freeCores.begin(), freeCores.end(), 0U));
    StreamPlacement placement(slots.size());
    std::size_t node = 0;
    for (std::size_t group = 0; group < slots.size(); ++group)
        while (placement[group].size() < slots[group]) {
            if (freeCores[node] > 0) {
                --freeCores[node];
                placement[group].emplace_back(node);
            }
            if (!packs || freeCores[node] == 0) node = (node + 1) % freeCores.size();
        }
    return placement;
}

StreamDeployment::StreamDeployment(const StreamJob& job, const Platform& platform, const NetworkFactors& network,
                                   const StreamParallelism& parallelism, const StreamPlacement& placement)
    : nominal_(parallelism.size()), linkLimits_(parallelism.size()) {
    StreamRouter router{platform, network};
    std::vector<std::map<NodeId, double>> sharesByNode(parallelism.size());
    std::vector<double> state(platform.nodeCount());
    for (std::size_t o = 0; o < parallelism.size(); ++o) {
        const StreamOperator& op = job.operators[o];
        OperatorCapacity& capacity = nominal_[o];
        capacity.shares = job.sharesOf(o, parallelism);
        capacity.coreShares.assign(parallelism[o], 1);
        capacity.isChained = job.isChained(o, parallelism);
        for (std::size_t i = 0; i < parallelism[o]; ++i) {
            const NodeId node = placement[job.groupOf(o)][i];
            sharesByNode[o][node] += capacity.shares[i];
            capacity.rates.push_back(1 / streamServiceTime(job, o, platform.node(node)));
            state[node.index()] += op.state / parallelism[o];
        }
        if (op.meanRate == 0 || capacity.isChained) continue;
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
    for (std::size_t o = 0; o < parallelism.size(); ++o)
        for (auto& [link, limit] : linkLimits_[o])
            if (const double load = router.loads[link.index()]; load > 0)
                limit = job.operators[o].meanRate * platform.link(link).bandwidth * network.bandwidthFactor / load;
    largestState_ = std::ranges::max(state);
    if (job.execution.sharesSlots) shareCores(job, platform, placement);
}

// Slots do not divide the processor: a chain is a thread, which can use one core, and a node's threads share all its cores. All
// loads rise together, so the subtasks of a node are slowed until the busiest one saturates just when a thread or the node does.
void StreamDeployment::shareCores(const StreamJob& job, const Platform& platform, const StreamPlacement& placement) {
    struct Load {
        double subtask = 0, thread = 0, all = 0;  // cores that the busiest subtask, the busiest thread and all threads need
    };
    const std::vector<NodeId>& slots = placement.front();
    const std::vector<double> peaks = job.peakRates();
    std::vector<Load> loads(platform.nodeCount());
    for (std::size_t i = 0; i < slots.size(); ++i) {
        Load& load = loads[slots[i].index()];
        std::vector<double> chains(peaks.size());
        for (std::size_t o = peaks.size(); o-- > 0;) {
            if (i >= nominal_[o].rates.size()) continue;
            const double own = peaks[o] * nominal_[o].shares[i] / nominal_[o].rates[i];
            chains[o] += own;
            if (nominal_[o].isChained) chains[job.operators[o].upstream.front()] += chains[o];
            load = {std::max(load.subtask, own), std::max(load.thread, chains[o]), load.all + own};
        }
    }
    for (OperatorCapacity& op : nominal_)
        for (std::size_t i = 0; i < op.rates.size(); ++i) {
            const Load& load = loads[slots[i].index()];
            if (load.all > 0) op.coreShares[i] = load.subtask / std::max(load.thread, load.all / platform.node(slots[i]).cores);
            op.rates[i] *= op.coreShares[i];
        }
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
