#include "core/features/dataflow/model/shuffle_law.h"

#include <algorithm>
#include <cstddef>
#include <map>
#include <numeric>

#include "core/systems/node_racks.h"

namespace loom {

namespace {

constexpr std::size_t kMaxNodesPairByPair = 256;
constexpr std::size_t kMaxNodesOfShuffleGroup = 64;

// Bytes by link.
class ShuffleTraffic {
public:
    ShuffleTraffic(const Platform& platform, const ShuffleLoad& load)
        : platform_(platform), load_(load), shared_(platform.linkCount()), single_(platform.linkCount()) {}

    void addPairs(const std::vector<NodeId>& nodes) {
        for (const NodeId from : nodes)
            for (const NodeId to : nodes)
                if (from != to) add(from, to, load_.sent[from.index()] * load_.share[to.index()]);
    }

    // Every sender sends, and every receiver gets, what it does pair by pair, on as few routes as the groups have nodes: the
    // north-west corner rule of the transportation problem.
    void addGroups(const std::vector<NodeId>& senders, const std::vector<NodeId>& receivers) {
        double sent = 0, share = 0;
        for (const NodeId node : senders) sent += load_.sent[node.index()];
        for (const NodeId node : receivers) share += load_.share[node.index()];
        auto to = receivers.begin();
        double room = sent * load_.share[to->index()];
        for (const NodeId from : senders) {
            double left = load_.sent[from.index()] * share;
            for (; left > room && to + 1 != receivers.end(); room = sent * load_.share[(++to)->index()]) {
                add(from, *to, room);
                left -= room;
            }
            add(from, *to, left);
            room -= left;
        }
    }

    [[nodiscard]] double on(LinkId link) const {
        return platform_.link(link).sharing == Sharing::fatpipe ? single_[link.index()] : shared_[link.index()];
    }

private:
    void add(NodeId from, NodeId to, double bytes) {
        route_.clear();
        if (!(bytes > 0) || !platform_.route(from, to, route_)) return;
        const double ofPair = load_.sent[from.index()] * load_.share[to.index()];
        for (const LinkId link : route_) {
            shared_[link.index()] += bytes;
            single_[link.index()] = std::max(single_[link.index()], ofPair);
        }
    }

    const Platform& platform_;
    const ShuffleLoad& load_;
    std::vector<double> shared_, single_;  // bytes of all pairs, and of the largest pair
    std::vector<LinkId> route_;
};

std::vector<std::vector<NodeId>> shuffleGroups(const Platform& platform) {
    const NodeRacks racks(platform);
    const bool few = platform.nodeCount() <= kMaxNodesPairByPair;
    std::vector<std::vector<NodeId>> groups;
    std::map<std::uint32_t, std::size_t> open;  // by rack
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        const auto [at, isNew] = open.try_emplace(few ? 0 : racks.of(NodeId(n)));
        if (isNew || (!few && groups[at->second].size() == kMaxNodesOfShuffleGroup)) {
            at->second = groups.size();
            groups.emplace_back();
        }
        groups[at->second].emplace_back(n);
    }
    return groups;
}

}  // namespace

ShuffleBound shuffleBound(const Platform& platform, const ShuffleLoad& load) {
    ShuffleTraffic traffic(platform, load);
    const std::vector<std::vector<NodeId>> groups = shuffleGroups(platform);
    for (const std::vector<NodeId>& senders : groups) {
        traffic.addPairs(senders);
        for (const std::vector<NodeId>& receivers : groups)
            if (&receivers != &senders) traffic.addGroups(senders, receivers);
    }
    ShuffleBound bound;
    const auto compare = [&](double bytes, double bandwidth, const Text& what, const std::string& name) {
        if (bytes / bandwidth > bound.seconds)
            bound = {bytes / bandwidth, Message(what, {name}), bytes, bandwidth, bound.networkBytes};
    };
    for (std::size_t l = 0; l < platform.linkCount(); ++l)
        compare(traffic.on(LinkId(l)), platform.link(LinkId(l)).bandwidth, Text("link %1"), platform.link(LinkId(l)).name);
    const double sent = std::accumulate(load.sent.begin(), load.sent.end(), 0.0);
    const double share = std::accumulate(load.share.begin(), load.share.end(), 0.0);
    for (std::size_t n = 0; n < platform.nodeCount(); ++n) {
        bound.networkBytes += load.sent[n] * (share - load.share[n]);
        const NodeInfo& node = platform.node(NodeId(n));
        if (node.disks.empty()) continue;
        if (load.readsDisks) compare(load.sent[n] * share, node.disks[0].readBandwidth, Text("disk of %1"), node.name);
        compare(sent * load.share[n] * load.diskShare, node.disks[0].writeBandwidth, Text("disk of %1"), node.name);
    }
    return bound;
}

ShuffleLoad evenShuffleLoad(const Platform& platform, const std::vector<double>& mapBytes, const std::vector<double>& weights) {
    std::vector<std::size_t> workers;
    for (std::size_t n = 0; n < platform.nodeCount(); ++n)
        if (platform.computes(NodeId(n))) workers.push_back(n);
    ShuffleLoad load{std::vector<double>(platform.nodeCount()), std::vector<double>(platform.nodeCount())};
    const double total = std::accumulate(weights.begin(), weights.end(), 0.0);
    for (std::size_t m = 0; m < mapBytes.size(); ++m) load.sent[workers[m % workers.size()]] += mapBytes[m];
    for (std::size_t p = 0; p < weights.size() && total > 0; ++p) load.share[workers[p % workers.size()]] += weights[p] / total;
    return load;
}

}  // namespace loom
